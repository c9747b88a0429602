import { type KeyboardEvent, type RefObject, useContext, useEffect, useState } from "react";
import { WantedEventContext } from "../selection.ts";
import { playEvent } from "./context.ts";
import { type ClickedFigure, takeEarlyClicks } from "./early-clicks.ts";
import { buttonOfKey } from "./step-keys.ts";

/** What the reader has done to the served picture. Controls are named by their `data-do`. */
export type EarlyUse = {
  readonly focus?: string | undefined;
  readonly presses?: readonly string[];
  /** A click into the drawing, in the coordinates of the window. */
  readonly point?: { readonly x: number; readonly y: number };
};

const controlAt = ({ target }: MouseEvent) =>
  (target as Element).closest<HTMLElement>("[data-do]")?.dataset["do"];

/** Keeps what is asked of a scene before it is live, so that the live scene can carry it out. */
export function useEarlyUse(figure: RefObject<ClickedFigure | null>) {
  const [isToPlay, setToPlay] = useState(false);
  const isLinked = useContext(WantedEventContext) !== null;
  useEffect(() => {
    const element = figure.current!;
    const play = () => setToPlay(true);
    const observer = new IntersectionObserver((entries) => entries.at(-1)!.isIntersecting && play());
    if (element.querySelector("[data-plays]") !== null) observer.observe(element);
    element.addEventListener(playEvent, play);
    return () => {
      observer.disconnect();
      element.removeEventListener(playEvent, play);
    };
  }, [figure]);
  return {
    wantsCode: isToPlay || isLinked,
    /** Returns the uses once. */
    take(): EarlyUse {
      const clicks = takeEarlyClicks(figure.current!);
      const last = clicks.at(-1);
      if (last === undefined) return {};
      const presses = clicks.flatMap((click) => controlAt(click) ?? []);
      if (controlAt(last) === undefined) return { presses, point: { x: last.clientX, y: last.clientY } };
      return { presses, focus: document.activeElement === document.body ? controlAt(last) : undefined };
    },
  };
}

/** In a served scene, an arrow key counts as a click on its button. */
export function clickForKey(press: KeyboardEvent): void {
  const steps = (press.target as Element).closest(".lc-scene-still .lc-scene-time");
  const button = buttonOfKey(press);
  if (steps === null || button === undefined) return;
  press.preventDefault();
  steps.querySelector<HTMLElement>(`[data-do=${button}]`)?.click();
}
