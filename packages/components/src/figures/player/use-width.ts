import { type RefObject, startTransition, useLayoutEffect, useState } from "react";
import { useIsPresenting } from "../../ui/presenting.ts";

/** The width for a scene on a later slide, which must be ready for the next key and for paper. */
const onSlide = 724;

/**
 * The inner width of an element, or null until it is known. Measuring a served picture at once would force a layout just as the
 * page hydrates.
 */
export function useWidth(
  place: RefObject<HTMLElement | null>,
  wasServed: boolean,
  isPrinting: boolean,
): number | null {
  const [width, setWidth] = useState<number | null>(null);
  // A hidden scene has no width yet, but paper needs the live one.
  if (isPrinting && width === null) setWidth(onSlide);
  useLayoutEffect(() => {
    const element = place.current!;
    const measure = () => {
      if (element.clientWidth > 0) setWidth(element.clientWidth);
    };
    if (!wasServed) measure();
    const observer = new ResizeObserver(() => startTransition(measure));
    observer.observe(element);
    return () => observer.disconnect();
  }, [place, wasServed]);
  const isOnSlide = useIsPresenting();
  // A scene on a later slide is hidden, so it still has the width that it had on the page.
  if (isOnSlide) return Math.min(width ?? onSlide, onSlide);
  return width ?? (wasServed ? null : onSlide);
}
