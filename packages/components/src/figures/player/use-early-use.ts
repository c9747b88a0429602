import { type MouseEvent, type RefObject, type SyntheticEvent, useEffect, useRef, useState } from "react";
import type { ClickedFigure } from "./early-clicks.ts";

/** What the reader has done to the served picture. Controls are named by their `data-do`. */
export type EarlyUse = {
  readonly focus?: string | undefined;
  readonly presses?: readonly string[];
  /** A click into the drawing, in the coordinates of the window. */
  readonly point?: { readonly x: number; readonly y: number };
};

const controlAt = ({ target }: { readonly target: EventTarget | null }) =>
  (target as Element).closest<HTMLElement>("[data-do]")?.dataset["do"];

/** The inputs of a cell are in the same figure, and already work. */
const isInStill = ({ target }: MouseEvent) => (target as Element).closest(".lc-scene-still") !== null;

/**
 * Keeps what a reader does before the code of a scene has arrived, so that the live scene can carry it out. The served
 * picture must stay while a finger is on it, or the browser would send no click.
 */
export function useEarlyUse(figure: RefObject<ClickedFigure | null>) {
  const focused = useRef<string>(undefined);
  const [isPressed, setPressed] = useState(false);
  const [wantsCode, setWantsCode] = useState(false);
  useEffect(() => {
    const element = figure.current!;
    if (element.earlyClicks !== undefined) setWantsCode(true);
    if (element.querySelector("[data-plays]") === null) return undefined;
    const observer = new IntersectionObserver(
      (entries) => entries.at(-1)!.isIntersecting && setWantsCode(true),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, [figure]);
  const release = () => setPressed(false);
  return {
    isPressed,
    wantsCode,
    /** Returns the uses once. */
    take(): EarlyUse {
      const clicks = [...(figure.current!.earlyClicks ?? [])];
      figure.current!.earlyClicks?.clear();
      const focus = focused.current;
      focused.current = undefined;
      const last = clicks.at(-1);
      if (last === undefined) return { focus };
      const presses = clicks.flatMap((click) => controlAt(click) ?? []);
      return controlAt(last) === undefined
        ? { presses, point: { x: last.clientX, y: last.clientY } }
        : { presses, focus: focus ?? controlAt(last) };
    },
    listeners: {
      onPointerDown: (event: MouseEvent) => setPressed(event.button === 0 && isInStill(event)),
      onPointerCancel: release,
      onPointerLeave: ({ pointerType }: { pointerType: string }) => pointerType !== "touch" && release(),
      onContextMenu: release,
      onFocus: (event: SyntheticEvent) => void (focused.current = controlAt(event)),
      onBlur: (event: SyntheticEvent) => {
        if ((event.target as Element).isConnected) focused.current = undefined;
      },
      onClick(event: MouseEvent) {
        if (isInStill(event)) (figure.current!.earlyClicks ??= new Set()).add(event.nativeEvent);
        setWantsCode(true);
        release();
      },
    },
  };
}
