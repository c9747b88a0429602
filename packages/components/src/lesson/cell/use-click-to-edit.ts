/** Opens the editor where the reader clicks into a listing. A selection, a link and a scroll do not open it. */
import { type RefObject, useEffect, useEffectEvent } from "react";
import { flushSync } from "react-dom";
import type { Cursor } from "../../ui/editor.ts";
import type { TypedCode } from "./early-typing.ts";

/** The place of a click, and the text that the reader has typed since. */
export type Entry = Cursor & { readonly typed: string };

/** A second click within this time selects a word, so the listing stays that long, unless a key comes first. */
const doubleClickMs = 300;

/** `code` has the listing. `open` must show the editor, and give it the focus, in the same render. */
export function useClickToEdit(code: RefObject<TypedCode | null>, open: (entry: Entry) => void): void {
  const enter = useEffectEvent(open);
  useEffect(() => {
    const element = code.current!;
    const ended = new AbortController();
    let endWaiting = () => {};
    let isTouch = false;
    let hadSelection = false;

    const openAt = (cursor: Cursor | null, typed = ""): boolean => {
      if (cursor === null || hasSelection() || ended.signal.aborted) return false;
      flushSync(() => enter({ ...cursor, typed }));
      return true;
    };
    const onPointerDown = ({ pointerType }: PointerEvent) => {
      isTouch = pointerType !== "mouse";
      hadSelection = hasSelection();
    };
    const onClick = (click: MouseEvent) => {
      if (!isPlainClickOnCode(click)) return;
      const cursor = cursorAtPoint(element, click.clientX, click.clientY);
      endWaiting();
      if (!isTouch) endWaiting = afterSingleClick(() => openAt(cursor));
      // A phone shows its keyboard only during the tap. The tap after a selection only removes that.
      else if (!hadSelection) openAt(cursor);
    };
    element.addEventListener("pointerdown", onPointerDown, { signal: ended.signal });
    element.addEventListener("click", onClick, { signal: ended.signal });

    // The reader may have clicked and typed before this code arrived. React cannot render during an effect.
    queueMicrotask(() => {
      if (ended.signal.aborted) return;
      element.dataset["opens"] = "now";
      const typed = element.earlyLetters?.splice(0).join("") ?? "";
      if (!element.contains(document.activeElement) || element.matches(":active")) return;
      const { anchorNode = null, anchorOffset = 0 } = getSelection() ?? {};
      openAt(cursorAt(element, anchorNode, anchorOffset), typed);
    });
    return () => {
      ended.abort();
      endWaiting();
    };
  }, [code]);
}

const hasSelection = () => getSelection()?.isCollapsed === false;

function isPlainClickOnCode(click: MouseEvent): boolean {
  const target = click.target as Element;
  const isOnScrollBar = target.matches("pre") && click.offsetX >= target.clientWidth;
  const hasModifier = click.shiftKey || click.ctrlKey || click.metaKey || click.altKey;
  if (hasModifier || isOnScrollBar || click.detail > 1 || click.defaultPrevented) return false;
  return target.closest(".lc-listing") !== null && target.closest("a, button") === null;
}

/** Calls `open` at the next key, or when no second click has come. Returns a function that cancels this. */
function afterSingleClick(open: () => boolean): () => void {
  const waiting = new AbortController();
  const listening = { signal: waiting.signal, capture: true };
  const finish = () => {
    cancel();
    return open();
  };
  const timer = setTimeout(finish, doubleClickMs);
  const cancel = () => {
    clearTimeout(timer);
    waiting.abort();
  };
  addEventListener("pointerdown", cancel, listening);
  addEventListener("keydown", (key) => finish() && passToEditor(key), listening);
  return cancel;
}

/** The key was on its way to the listing, where it would be a shortcut. The browser types it wherever the focus is now. */
function passToEditor(key: KeyboardEvent): void {
  key.stopImmediatePropagation();
  if (!document.activeElement!.dispatchEvent(new KeyboardEvent("keydown", key))) key.preventDefault();
}

function cursorAtPoint(code: HTMLElement, x: number, y: number): Cursor | null {
  // Safari has only the older method.
  const position = document.caretPositionFromPoint?.(x, y);
  if (position) return cursorAt(code, position.offsetNode, position.offset);
  const range = document.caretRangeFromPoint?.(x, y);
  return range ? cursorAt(code, range.startContainer, range.startOffset) : null;
}

/** The text of a listing, with its hidden imports and without the messages of runs, is the source. */
function cursorAt(code: HTMLElement, node: Node | null, offsetInNode: number): Cursor | null {
  const listing = code.querySelector(":scope > .lc-listing");
  if (node === null || !listing?.contains(node)) return null;
  const before = new Range();
  before.setStart(listing, 0);
  before.setEnd(node, offsetInNode);
  const copy = before.cloneContents();
  for (const message of copy.querySelectorAll(".lc-line-message")) message.remove();
  const text = copy.textContent;
  const line = listing.querySelectorAll(".line")[text.split("\n").length - 1] ?? listing;
  return { offset: text.length, top: line.getBoundingClientRect().top };
}
