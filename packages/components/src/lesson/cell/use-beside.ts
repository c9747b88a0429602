/** Keeps code, picture and Run in view together. `beside.css` has the layout. */
import { type RefObject, useContext, useEffect, useEffectEvent, useLayoutEffect, useState } from "react";
import { showFrameAround } from "../../editor/frame.ts";
import { EmbedContext } from "../../ui/page/embed-context.ts";
import { useBackToClose } from "../../ui/page/use-back-to-close.ts";
import { useIsPresenting } from "../../ui/presenting.ts";
import { useMedia } from "../../ui/use-media.ts";
import { useHeldPlace } from "./use-held-place.ts";

/** A touch screen keeps one column, because its keyboard would cover half of the frame. */
const roomy = "(width >= 75rem) and (height >= 30rem) and (not (pointer: coarse))";

type BesideOptions = {
  readonly isEditing: boolean;
  readonly isResultElsewhere?: boolean;
  /** The code, if it is the answer to an exercise. */
  readonly answer?: string;
  /** Closes the editor. */
  readonly close: (() => void) | null;
};

/**
 * Whether the code in `frame` is beside its result. Long code moves there if the two are too high for the window, and any code if the result is in
 * another cell. It stays there until the reader presses Done or the browser's Back.
 */
export function useBeside(
  frame: RefObject<HTMLElement | null>,
  { isEditing, isResultElsewhere = false, answer, close }: BesideOptions,
): boolean {
  const isRoomy = useMedia(isEditing ? roomy : "not all"); // a match would render every cell again as the page starts
  const isEmbedded = useContext(EmbedContext);
  const isOnSlide = useIsPresenting();
  const mayBe = isEditing && isRoomy && !isEmbedded && !isOnSlide;
  const [isTooHigh, setTooHigh] = useState(false);
  if (isTooHigh && !isEditing) setTooHigh(false);
  const isBeside = mayBe && (isTooHigh || isResultElsewhere);
  useBackToClose(() => close?.(), { isOpen: isBeside, isModal: false });
  useHeldPlace(frame, isEditing && !isBeside && !isEmbedded && !isOnSlide);
  const isCramped = useEffectEvent((element: HTMLElement) => needsRoom(element, answer));

  useEffect(() => {
    if (!mayBe || isBeside) return undefined;
    const element = frame.current!;
    const measure = () => {
      if (isCramped(element)) setTooHigh(true);
    };
    measure();
    showWhileEditing(element);
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [frame, mayBe, isBeside]);

  useLayoutEffect(() => {
    if (!isBeside) return undefined;
    const element = frame.current!;
    centerInWindow(element);
    // The column moves with the window, and when the slides give the page back.
    const observer = new ResizeObserver(() => centerInWindow(element));
    for (const outer of [document.documentElement, element.parentElement!]) observer.observe(outer);
    // By then, a borrowed result has left its place, which may be above the frame.
    requestAnimationFrame(() => element.contains(document.activeElement) && showFrameAround(element));
    return () => observer.disconnect();
  }, [frame, isBeside]);
  return isBeside;
}

/** An editor with six lines is a little lower than this (CSS pixels). */
const shortCode = 200;

/** An answer can also be checked without its editor, so its lines count, and not its height. They include imports and comments. */
const shortAnswerLines = 12;

/** The code and its buttons, if they have the focus. The layout must not change while the reader plays in the picture. */
const programInUse = (frame: HTMLElement) => frame.querySelector(".lc-program:focus-within");

function needsRoom(frame: HTMLElement, answer: string | undefined): boolean {
  const code = programInUse(frame)?.querySelector(".lc-code");
  if (!code || frame.querySelector(".lc-result :is(figure, [data-passes=false])") === null) return false;
  const isLong =
    answer === undefined
      ? code.clientHeight > shortCode
      : answer.trimEnd().split("\n").length > shortAnswerLines;
  return isLong && frame.offsetHeight > innerHeight;
}

/** If not everything fits, the code and its buttons come first. */
function showWhileEditing(frame: HTMLElement): void {
  const program = programInUse(frame);
  if (program === null) return;
  for (const part of [frame, program]) part.scrollIntoView({ block: "nearest", behavior: "instant" });
}

/** The frame is wider than the column of the text, whose place only the page knows. */
function centerInWindow(frame: HTMLElement): void {
  frame.style.removeProperty("--shift");
  const { left, width } = frame.getBoundingClientRect();
  frame.style.setProperty(
    "--shift",
    `${Math.round((document.documentElement.clientWidth - width) / 2 - left - scrollX)}px`,
  );
}
