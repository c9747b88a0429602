import { type MouseEvent, type RefObject, type SyntheticEvent, useEffect, useRef, useState } from "react";

/** What the reader has done to the served picture. Controls are named by their `data-do`. */
export type EarlyUse = {
  readonly focus?: string | undefined;
  readonly presses?: readonly string[];
  /** A click into the drawing, in the coordinates of the window. */
  readonly point?: { readonly x: number; readonly y: number };
};

const controlAt = ({ target }: SyntheticEvent) =>
  (target as Element).closest<HTMLElement>("[data-do]")?.dataset["do"];

/**
 * Keeps what a reader does before the code of a scene has arrived, so that the live scene can carry it out. The served
 * picture must stay while a finger is on it, or the browser would send no click.
 */
export function useEarlyUse(figure: RefObject<HTMLElement | null>) {
  const used = useRef<EarlyUse>({});
  const [isPressed, setPressed] = useState(false);
  const [wantsCode, setWantsCode] = useState(false);
  useEffect(() => {
    const element = figure.current!;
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
      const { current } = used;
      used.current = {};
      return current;
    },
    listeners: {
      onPointerDown: ({ button }: MouseEvent) => setPressed(button === 0),
      onPointerCancel: release,
      onPointerLeave: ({ pointerType }: { pointerType: string }) => pointerType !== "touch" && release(),
      onContextMenu: release,
      onFocus: (event: SyntheticEvent) => void (used.current = { ...used.current, focus: controlAt(event) }),
      onBlur: (event: SyntheticEvent) => {
        if ((event.target as Element).isConnected) used.current = { ...used.current, focus: undefined };
      },
      onClick(event: MouseEvent) {
        const press = controlAt(event);
        const { presses = [] } = used.current;
        used.current =
          press === undefined
            ? { presses, point: { x: event.clientX, y: event.clientY } }
            : { presses: [...presses, press], focus: press };
        setWantsCode(true);
        release();
      },
    },
  };
}
