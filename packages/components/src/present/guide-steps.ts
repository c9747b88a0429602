import { stepEvent } from "../diagram/guide/steps.ts";

/** Steps through the guided run on the screen. A step waits until the drawing code has replaced the served picture. */
export function guideSteps(body: Element) {
  let waiting: number | null = null;
  const guide = () =>
    [...body.querySelectorAll<HTMLElement>("[data-on-slide] .lc-guide")].find(
      (each) => each.offsetHeight > 0,
    );
  const captions = () => [...(guide()?.querySelectorAll("li") ?? [])];
  function deliver(): void {
    if (waiting === null) return;
    const request = new CustomEvent(stepEvent, { detail: waiting, cancelable: true });
    if (!guide()?.dispatchEvent(request)) waiting = null;
  }
  return {
    deliver,
    start(at: "first" | "last"): void {
      waiting = at === "first" ? 0 : captions().length - 1;
      deliver();
    },
    /** False if there is no such step. */
    move(by: 1 | -1): boolean {
      const all = captions();
      const next = (waiting ?? all.findIndex((caption) => caption.hasAttribute("aria-current"))) + by;
      if (all[next] === undefined) return false;
      waiting = next;
      deliver();
      return true;
    },
  };
}
