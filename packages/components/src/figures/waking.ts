/**
 * Decides when the figures of the served page go live. Drawing all of them at the first touch would stall a long lesson, so they
 * take turns: only those near the screen, and only while the page does not scroll.
 */
import { firstMove } from "../ui/first-move.ts";

/** The pause after scrolling, and between two figures (milliseconds). */
const pauseMs = 100;

type Waiting = { readonly element: Element; isNear: boolean; readonly wake: () => void };

const waiting = new Set<Waiting>();
let isWatching = false;
let hasMoved = false;
let wakesAll = false;
let timer: ReturnType<typeof setTimeout> | undefined;

/** Calls `wake` when it is the turn of this figure. Returns a function that ends the wait. */
export function waitForTurn(element: Element, wake: () => void): () => void {
  if (!isWatching) watchReader();
  const figure = { element, isNear: false, wake };
  const observer = new IntersectionObserver(
    (entries) => {
      figure.isNear = entries.at(-1)!.isIntersecting;
      restartPause();
    },
    { root: document, rootMargin: "50% 0px" }, // without a root, an embed would have no margin
  );
  observer.observe(element);
  waiting.add(figure);
  return () => {
    observer.disconnect();
    waiting.delete(figure);
  };
}

function restartPause(): void {
  clearTimeout(timer);
  if (hasMoved && waiting.size > 0) timer = setTimeout(wakeNext, pauseMs);
}

function wakeNext(): void {
  // A replacement would remove the reader's selection, or their caret.
  const caret = getSelection()?.focusNode ?? null;
  const figures = [...waiting].filter(({ element }) => !element.contains(caret));
  const next = figures.find(({ isNear }) => isNear) ?? (wakesAll ? figures[0] : undefined);
  if (next === undefined) return;
  waiting.delete(next);
  next.wake();
  restartPause();
}

/**
 * Tab, a screen reader and the browser's search reach a far figure in one step. They would miss the controls that only the live
 * figure has, or lose their place in its text. So once the reader navigates by keys, far figures get their turns too.
 */
function watchReader(): void {
  isWatching = true;
  let usesPointer = false;
  const wakeAll = () => {
    if (wakesAll) return;
    wakesAll = true;
    restartPause();
  };
  const onKey = ({ key, target }: KeyboardEvent) => {
    const isTyping = target instanceof Element && target.closest("input, textarea, .lc-editor") !== null;
    if (key === "Tab") usesPointer = false;
    if (!isTyping) wakeAll();
  };
  const options = { capture: true, passive: true };
  for (const type of ["pointermove", "pointerdown"])
    addEventListener(type, () => (usesPointer = true), options);
  addEventListener("keydown", onKey, options);
  // A screen reader keeps most keys to itself, but moves the focus.
  addEventListener("focusin", () => usesPointer || wakeAll(), options);
  for (const type of ["scroll", "selectionchange"]) addEventListener(type, restartPause, options);
  void firstMove().then(() => {
    hasMoved = true;
    restartPause();
  });
}
