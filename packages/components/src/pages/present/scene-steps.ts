import { stepEvent } from "../../figures/player/context.ts";

/** Steps through the scene on the screen. A step waits until the live scene has replaced the served picture. */
export function sceneSteps(body: Element) {
  let waiting: number | null = null;
  const player = () =>
    [...body.querySelectorAll<HTMLElement>('[data-on-slide] .lc-scene-player:not([data-stops="0"])')].find(
      (each) => each.querySelector(".lc-scene-caption")!.clientHeight > 0, // with inputs, the player has no box
    );
  const stops = () => Number(player()?.dataset["stops"] ?? 0);
  function deliver(): void {
    if (waiting === null) return;
    const request = new CustomEvent(stepEvent, { detail: waiting, cancelable: true });
    if (!player()?.closest(".lc-scene")!.dispatchEvent(request)) waiting = null;
  }
  return {
    deliver,
    start(at: "first" | "last"): void {
      waiting = at === "first" ? 0 : stops() - 1;
      deliver();
    },
    /** False if there is no such step. */
    move(by: 1 | -1): boolean {
      const next = (waiting ?? Number(player()?.dataset["step"] ?? 0)) + by;
      if (next < 0 || next >= stops()) return false;
      waiting = next;
      deliver();
      return true;
    },
  };
}
