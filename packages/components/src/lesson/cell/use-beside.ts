/** Keeps code, picture and Run in view together. `beside.css` has the layout. */
import { type RefObject, useContext, useEffect, useLayoutEffect, useState } from "react";
import { showFrameAround } from "../../editor/frame.ts";
import { EmbedContext } from "../../ui/page/embed-context.ts";
import { useIsPresenting } from "../../ui/presenting.ts";
import { useMedia } from "../../ui/use-media.ts";

/** A touch screen keeps one column, because its keyboard would cover half of the frame. */
const roomy = "(width >= 75rem) and (height >= 30rem) and (not (pointer: coarse))";

/**
 * Whether the code in `frame` is beside its result. Long code or an answer moves there if the two are too high for the window, or if the result is in
 * another cell. It stays there until the editor closes.
 */
export function useBeside(
  frame: RefObject<HTMLElement | null>,
  isEditing: boolean,
  isResultElsewhere = false,
): boolean {
  const isRoomy = useMedia(isEditing ? roomy : "not all"); // a match would render every cell again as the page starts
  const isEmbedded = useContext(EmbedContext);
  const isOnSlide = useIsPresenting();
  const mayBe = isEditing && isRoomy && !isEmbedded && !isOnSlide;
  const [isTooHigh, setTooHigh] = useState(false);
  if (isTooHigh && !isEditing) setTooHigh(false);
  const isBeside = mayBe && (isTooHigh || isResultElsewhere);

  useEffect(() => {
    if (!mayBe || isBeside) return undefined;
    const element = frame.current!;
    const measure = () => {
      if (needsRoom(element)) setTooHigh(true);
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
    const ended = new AbortController();
    centerInWindow(element);
    addEventListener("resize", () => centerInWindow(element), { signal: ended.signal });
    // By then, a borrowed result has left its place, which may be above the frame.
    requestAnimationFrame(() => element.contains(document.activeElement) && showFrameAround(element));
    return () => ended.abort();
  }, [frame, isBeside]);
  return isBeside;
}

/** An editor with six lines is a little lower than this (CSS pixels). */
const shortCode = 200;

/** The code and its buttons, if they have the focus. The layout must not change while the reader plays in the picture. */
const programInUse = (frame: HTMLElement) => frame.querySelector(".lc-program:focus-within");

function needsRoom(frame: HTMLElement): boolean {
  const code = programInUse(frame)?.querySelector(".lc-code");
  if (!code || frame.querySelector(".lc-result :is(figure, [data-passes=false])") === null) return false;
  // The page scrolls to a verdict, which would push even a short answer off the screen.
  const mayMove = code.clientHeight > shortCode || frame.matches(".lc-exercise");
  return mayMove && frame.offsetHeight > innerHeight;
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
    `${Math.round((document.documentElement.clientWidth - width) / 2 - left)}px`,
  );
}
