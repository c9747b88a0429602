import { type RefObject, useEffect, useRef } from "react";
import { showFrameAround } from "../../editor/frame.ts";
import { followUntilMove } from "../../ui/page/scroll.ts";

/** Results that the page has scrolled to. A result comes back when a workbench closes or an edit is undone. */
const seen = new WeakSet<object>();

/**
 * Scrolls the page to a new result of an exercise, unless the reader has moved on from the exercise. A scene grows when its
 * code has loaded, so the page follows the result until the reader's next move. A workbench has a pane for it instead.
 * `withScene` is false after an error, which leaves the exercise's scene out of date.
 */
export function useInView(
  result: object | null,
  { withScene }: { readonly withScene: boolean },
): RefObject<HTMLDivElement | null> {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (result === null || seen.has(result)) return;
    seen.add(result);
    const element = box.current!;
    const exercise = element.closest(".lc-exercise")?.getBoundingClientRect();
    if (exercise === undefined || exercise.bottom < 0 || exercise.top > innerHeight) return;
    return followUntilMove(element, () => {
      if (showFrameAround(element)) return;
      const { top, bottom } = element.getBoundingClientRect();
      const figure =
        element.querySelector(".lc-evidence > .lc-scene") ??
        (withScene ? joinedScene(element) : null) ??
        element.querySelector(".lc-evidence > :first-child");
      const end = figure?.getBoundingClientRect().bottom ?? bottom;
      const distance = Math.min(end + margin - innerHeight, top - margin);
      if (distance > 0) scrollBy({ top: distance, behavior: "instant" });
    });
  }, [result, withScene]);
  return box;
}

/** The scene that continues the exercise's frame. */
const joinedScene = (result: Element) =>
  result.closest(".lc-exercise")?.nextElementSibling?.querySelector(":scope[data-joined] .lc-scene");

/** The space around the result (CSS pixels). */
const margin = 12;
