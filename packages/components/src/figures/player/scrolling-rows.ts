/** On a slide or beside the code, the rows of sequence diagrams scroll below the names of their actors. CSS limits the height of their box. */
import { type RefObject, useEffect } from "react";
import { prefersStill } from "./use-animation.ts";

/** The share of the box that is above the current step. The rest shows the next arrows of a game. */
const PAST = 0.8;

/** The part of a drawing that is in view, in the drawing's pixels; null if its rows do not scroll. */
export function visiblePartOf(drawing: HTMLElement) {
  const box = drawing.closest<HTMLElement>(".lc-scene-rows");
  if (box === null) return null;
  const top = box.scrollTop - topOf(drawing);
  return { top, bottom: top + box.clientHeight };
}

/** Keeps a depth of the drawing in view, also when its slide appears. Null leaves the box to another drawing. */
export function useFollowedDepth(drawing: RefObject<HTMLElement | null>, depth: number | null): void {
  useEffect(() => {
    if (depth === null) return undefined;
    const place = drawing.current!;
    const box = place.closest(".lc-scene-rows")!;
    // An observer also reports the first size.
    const observer = new ResizeObserver(() =>
      box.scrollTo({
        top: topOf(place) + depth - PAST * box.clientHeight,
        behavior: prefersStill() ? "instant" : "smooth",
      }),
    );
    observer.observe(box);
    observer.observe(place);
    return () => observer.disconnect();
  }, [drawing, depth]);
}

/** The distance from the top of the first run. Unlike rectangles on the screen, offsets ignore the scale of a slide. */
function topOf(drawing: HTMLElement): number {
  const panel = drawing.closest<HTMLElement>(".lc-sc-panel")!;
  return panel.offsetTop + panel.querySelector<HTMLElement>(".lc-scene-floor")!.offsetTop;
}
