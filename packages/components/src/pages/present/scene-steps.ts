import { type Cue, stepEvent } from "../../figures/player/context.ts";

/** A longer run advances by several steps at each press. */
const MOST_PRESSES = 30;

/** A live scene replaces the player of the served picture, so we look it up each time. */
function stateOf(scene: Element) {
  const player = scene.querySelector<HTMLElement>(".lc-scene-player")!;
  const { stops, step = 0, playing, isPoster } = player.dataset;
  return {
    stops: Number(stops),
    step: Number(step),
    isPlaying: playing !== undefined,
    isPoster: isPoster !== undefined,
  };
}

/** Steps through the scenes on the screen, or plays those without stops. A cue waits until its scene is live. */
export function sceneSteps(body: Element) {
  const waiting = new Map<Element, Cue>();
  let played = new Set<Element>();
  const scenes = () =>
    [...body.querySelectorAll("[data-on-slide] .lc-scene-player > .lc-scene-caption")]
      .filter(({ clientHeight }) => clientHeight > 0) // with inputs, the player itself has no box
      .map((caption) => caption.closest(".lc-scene")!);

  function deliver(): void {
    for (const [scene, detail] of waiting)
      if (!scene.dispatchEvent(new CustomEvent(stepEvent, { detail, cancelable: true })))
        waiting.delete(scene);
  }
  function cueFor(scene: Element, by: 1 | -1): Cue | null {
    const { stops, step, isPlaying, isPoster } = stateOf(scene);
    if (stops > 0) {
      // A new run, as after a repair, rests at its decisive step.
      if (isPoster && by > 0) return 0;
      const last = stops - 1;
      const from = Number(waiting.get(scene) ?? step);
      const stride = Math.ceil(last / MOST_PRESSES);
      const next = Math.max(0, Math.min(last, from + by * stride));
      return next === from ? null : next;
    }
    if (by < 0) return null;
    if (isPlaying) return Infinity;
    return played.has(scene) ? null : "play";
  }
  return {
    deliver,
    start(at: "first" | "last"): void {
      waiting.clear();
      played = new Set(at === "first" ? [] : scenes());
      for (const scene of scenes()) {
        const { stops, isPlaying } = stateOf(scene);
        if (stops > 0) waiting.set(scene, at === "first" ? 0 : stops - 1);
        else if (isPlaying) waiting.set(scene, Infinity);
      }
      deliver();
    },
    /** False if no scene has more to show in this direction. */
    move(by: 1 | -1): boolean {
      for (const scene of by > 0 ? scenes() : scenes().reverse()) {
        const cue = cueFor(scene, by);
        if (cue === null) continue;
        played.add(scene);
        waiting.set(scene, cue);
        deliver();
        return true;
      }
      return false;
    },
  };
}
