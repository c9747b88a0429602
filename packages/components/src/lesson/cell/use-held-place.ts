import { type RefObject, useLayoutEffect } from "react";

/**
 * Keeps `frame` at its place in the window while the reader works on its code. An edit can change the height of a figure above it,
 * which would move Run or Check away from the pointer. The scroll anchoring of browsers does not always hold the frame.
 */
export function useHeldPlace(frame: RefObject<HTMLElement | null>, isHeld: boolean): void {
  useLayoutEffect(() => {
    if (!isHeld) return undefined;
    const element = frame.current!;
    const measure = () => ({ top: element.getBoundingClientRect().top, scrollY });
    let last = measure();
    function note() {
      last = measure();
    }
    function hold() {
      const { top, bottom } = element.getBoundingClientRect();
      const isInUse = element.querySelector(".lc-program:focus-within") !== null;
      const wasInView = last.top < innerHeight && bottom > 0;
      // If the page has scrolled meanwhile, the reader or the browser has already chosen a place.
      if (isInUse && wasInView && scrollY === last.scrollY && top !== last.top)
        scrollBy({ top: top - last.top, behavior: "instant" });
      note();
    }
    const observer = new ResizeObserver(hold);
    observer.observe(document.body);
    addEventListener("scroll", note, { passive: true });
    return () => {
      observer.disconnect();
      removeEventListener("scroll", note);
    };
  }, [frame, isHeld]);
}
