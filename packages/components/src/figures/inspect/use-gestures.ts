import type { Orientation } from "@lightcone/diagrams/executions";
import { useEffect, useEffectEvent, type RefObject } from "react";

export type Gestures = {
  readonly scroller: RefObject<HTMLElement | null>;
  readonly orientation: Orientation;
  readonly zoomAt: (factor: number, place: number) => void;
};

/** A mouse that moves at most this far (pixels) between press and release is a click. */
const still = 4;

/** The zoom speed of the wheel: 100 pixels change the zoom by a fifth. */
const perPixel = 0.002;

/**
 * The wheel with Ctrl and a pinch zoom around their position; browsers report a pinch on a touchpad as such a wheel
 * event. A pressed mouse drags. One finger scrolls as usual.
 */
export function useGestures({ scroller, orientation, ...handlers }: Gestures): void {
  const zoomAt = useEffectEvent(handlers.zoomAt);
  useEffect(() => {
    const element = scroller.current!;
    const over = new AbortController();
    const listen = { signal: over.signal, passive: false } as const;
    const along = (point: { clientX: number; clientY: number }) => {
      const { left, top } = element.getBoundingClientRect();
      return orientation === "horizontal" ? point.clientX - left : point.clientY - top;
    };

    const onWheel = (event: WheelEvent) => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault(); // otherwise the page would zoom
      const pixels = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? event.deltaY * 33 : event.deltaY;
      zoomAt(Math.exp(-pixels * perPixel), along(event));
    };

    let span = 0;
    const spanOf = ([one, other]: TouchList | readonly Touch[]) =>
      Math.hypot(one!.clientX - other!.clientX, one!.clientY - other!.clientY);
    const onTouchStart = ({ touches }: TouchEvent) => {
      if (touches.length === 2) span = spanOf(touches);
    };
    const onTouchMove = (event: TouchEvent) => {
      const [one, other] = event.touches;
      if (one === undefined || other === undefined) return;
      event.preventDefault();
      const next = spanOf([one, other]);
      if (span > 0 && next > 0) zoomAt(next / span, (along(one) + along(other)) / 2);
      span = next;
    };

    const onPointerDown = (event: PointerEvent) => {
      if (event.pointerType !== "mouse" || event.button !== 0) return;
      const left = element.scrollLeft;
      const top = element.scrollTop;
      const drag = new AbortController();
      const end = () => {
        drag.abort();
        if (element.dataset["dragged"] === undefined) return;
        delete element.dataset["dragged"];
        // Releasing the mouse after a drag is not a click. The click event comes at once or never.
        const past = new AbortController();
        addEventListener("click", (click) => click.stopPropagation(), { capture: true, signal: past.signal });
        setTimeout(() => past.abort());
      };
      const move = ({ clientX, clientY }: PointerEvent) => {
        const x = clientX - event.clientX;
        const y = clientY - event.clientY;
        if (Math.hypot(x, y) > still) element.dataset["dragged"] = "";
        if (element.dataset["dragged"] !== undefined) element.scrollTo(left - x, top - y);
      };
      addEventListener("pointermove", move, { signal: drag.signal });
      addEventListener("pointerup", end, { signal: drag.signal });
      addEventListener("pointercancel", end, { signal: drag.signal });
    };

    element.addEventListener("wheel", onWheel, listen);
    element.addEventListener("touchstart", onTouchStart, { ...listen, passive: true });
    element.addEventListener("touchmove", onTouchMove, listen);
    element.addEventListener("pointerdown", onPointerDown, listen);
    return () => over.abort();
  }, [scroller, orientation]);
}
