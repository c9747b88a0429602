import type { Drawing } from "@lightcone/diagrams/executions";
import {
  useLayoutEffect,
  useRef,
  useState,
  type FocusEvent,
  type MouseEvent,
  type PointerEvent,
  type RefObject,
} from "react";

/** The event that the reader points at or focuses. */
export type Pointing = {
  /** The event, if it is drawn. */
  readonly chosen: number | null;
  /** Focuses an event as soon as it is drawn. */
  readonly focus: (event: number) => void;
  /** Ignores the resting pointer, because the reader now uses the keyboard. */
  readonly forgetPointer: () => void;
  readonly clear: () => void;
  readonly handlers: {
    readonly onPointerOver: (over: PointerEvent) => void;
    readonly onPointerLeave: () => void;
    readonly onMouseDown: (press: MouseEvent) => void;
    readonly onFocus: (focus: FocusEvent) => void;
    readonly onBlur: () => void;
  };
};

export type PointingParts = {
  readonly drawing: Drawing;
  readonly stage: RefObject<HTMLElement | null>;
  readonly scroller: RefObject<HTMLElement | null>;
};

export function usePointing({ drawing, stage, scroller }: PointingParts): Pointing {
  const [hovered, setHovered] = useState<number | null>(null);
  const [focused, setFocused] = useState<number | null>(null);
  // Browsers do not report that a scrolled or zoomed event is no longer under the pointer.
  const isDrawn = (event: number | null) => drawing.events.some((mark) => mark.event === event);
  const chosen = isDrawn(hovered) ? hovered : isDrawn(focused) ? focused : null;

  const wanted = useRef<number>(null);
  useLayoutEffect(() => {
    if (wanted.current === null) return;
    const mark = stage.current!.querySelector<SVGElement>(`[data-event="${wanted.current}"]`);
    mark?.focus({ preventScroll: mark.closest(".lc-long") !== null });
    if (mark !== null) wanted.current = null;
  });
  // If the focused event is no longer drawn, the focus moves to the picture, so that the reader can go on by
  // keyboard.
  useLayoutEffect(() => {
    if (focused !== null && chosen === null && document.activeElement === document.body)
      scroller.current!.focus({ preventScroll: true });
  });
  return {
    chosen,
    focus(event) {
      wanted.current = event;
      setFocused(event);
    },
    forgetPointer: () => setHovered(null),
    clear() {
      setHovered(null);
      setFocused(null);
    },
    handlers: {
      // Touch has no hover, and a card that opened under the finger would take the tap.
      onPointerOver: ({ target, pointerType }) => pointerType !== "touch" && setHovered(eventAt(target)),
      onPointerLeave: () => setHovered(null),
      onMouseDown: (press) => elementAt(press.target, "event") !== null && press.preventDefault(),
      onFocus: ({ target }) => setFocused(eventAt(target)),
      onBlur: () => setFocused(null),
    },
  };
}

/** The mark of an event or message around an element; null if there is none. */
export const elementAt = (target: EventTarget, what: "event" | "envelope"): SVGElement | null =>
  (target as Element).closest<SVGElement>(`[data-${what}]`);

/** The event whose mark contains the target; null if there is none. */
export const eventAt = (target: EventTarget): number | null => numberAt(target, "event");

/** The message whose mark contains the target; null if there is none. */
export const envelopeAt = (target: EventTarget): number | null => numberAt(target, "envelope");

function numberAt(target: EventTarget, what: "event" | "envelope"): number | null {
  const place = elementAt(target, what)?.dataset[what];
  return place === undefined ? null : Number(place);
}
