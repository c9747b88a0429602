import { toOffset, toPlace } from "@lightcone/cells/patterns";
import {
  columnsOf,
  inlineText,
  type Editor,
  type EditorKind,
  type Mark,
  type View,
  type WantedPlace,
} from "../../ui/editor.ts";
import { keepAboveKeyboard, keepCaretInPane, placeOfLetter } from "./above-keyboard.ts";
import { coloredCopy, span } from "./colored-copy.ts";
import { createFold } from "./fold.ts";
import { showFrameAround } from "../frame.ts";
import { holdLine } from "../hold-line.ts";
import { spacesReplacedBy } from "../outdent.ts";
import { drawStepBand, scrollToBand } from "../step-band.ts";

/**
 * A text area over a colored copy of its text. The keyboards, selection handles and magnifier of touch screens need a
 * text area; readers who save data or have little memory get this editor too, and all others until Monaco has loaded.
 */
export const lightEditor: EditorKind<Editor & { view(): View }> = {
  leaving: "leaveLightEditor",

  mount(
    element,
    { source, label, labelLanguage, describedBy, fillsPane, onChange, onEnterFold, onBlur, onLeave },
  ) {
    const area = document.createElement("textarea");
    Object.assign(area, {
      value: source,
      spellcheck: false,
      autocapitalize: "off",
      autocomplete: "off",
      wrap: "off",
    });
    area.className = "lc-light-input";
    area.setSelectionRange(0, 0); // start at the top
    area.setAttribute("autocorrect", "off");
    area.setAttribute("aria-label", label);
    if (labelLanguage) area.lang = labelLanguage;
    area.setAttribute("aria-describedby", describedBy);

    const copy = document.createElement("pre");
    copy.className = "lc-light-copy";
    copy.ariaHidden = "true";
    const lines = document.createElement("div");
    lines.className = "lc-light-marks";
    lines.ariaHidden = "true"; // screen readers get the message under the code

    const frame = document.createElement("div");
    frame.className = "lc-light";
    frame.append(lines, copy, area);
    element.append(frame);

    const color = coloredCopy(copy);
    let marked: Element[] = [];
    let highlighted: WantedPlace | null = null;
    let removeBand: (() => void) | null = null;
    const unmark = () => {
      highlighted = null;
      for (const line of marked) line.classList.remove("lc-line-shown");
    };
    let drawnText = "";
    const draw = () => {
      unmark();
      drawnText = area.value;
      color(drawnText);
    };
    const scroll = () => void (copy.scrollLeft = area.scrollLeft);
    area.addEventListener("input", () => {
      // After a keyboard has inserted several lines at once, Chromium sends an event for each line and each line break.
      if (area.value === drawnText) return;
      draw();
      onChange(area.value);
    });
    area.addEventListener("scroll", scroll);
    // After a paste of several lines, the cursor is often far to the right, and the start of all lines out of view.
    area.addEventListener("paste", ({ clipboardData }) => {
      if (clipboardData?.getData("text").includes("\n")) setTimeout(() => (area.scrollLeft = 0));
    });
    area.addEventListener("blur", onBlur);
    area.addEventListener("keydown", (event) => {
      if (event.key === "Escape") onLeave();
      if (event.key === "Enter" && !event.isComposing && !event.ctrlKey && !event.metaKey)
        indent(event, area);
    });
    area.addEventListener("beforeinput", (event) => outdent(event, area));
    draw();
    const fold = createFold({ frame, copy, area }, onEnterFold);
    const endWatching = fillsPane ? keepCaretInPane(area, copy, element) : keepAboveKeyboard(area, copy);

    return {
      setValue(text) {
        if (text === area.value) return;
        const { selectionStart } = area;
        area.value = text;
        area.setSelectionRange(selectionStart, selectionStart); // a new value moves the caret to the end
        draw();
      },
      fold: fold.set,
      mark: (marks) => lines.replaceChildren(...marks.map((mark) => markElement(mark, area.value))),
      markStep(mark) {
        removeBand?.();
        removeBand = mark && drawStepBand(copy.children, mark);
        // The code must not move under the reader's hands.
        if (document.activeElement !== area) scrollToBand(element);
      },
      reveal(place) {
        unmark();
        if (place === null) return;
        highlighted = place;
        marked = [...copy.children].slice(place.line - 1, place.lastLine ?? place.line);
        for (const line of marked) line.classList.add("lc-line-shown");
        const revealed = marked[0] as HTMLElement | undefined;
        if (place.takesFocus) {
          area.selectionEnd = area.selectionStart = toOffset(area.value, place);
          area.focus({ preventScroll: true });
        }
        if (fillsPane || showFrameAround(element))
          element.scrollTop = (revealed?.offsetTop ?? 0) - fold.height() - element.clientHeight / 5;
        else revealed?.scrollIntoView({ block: "center", behavior: "instant" });
      },
      focus(cursor) {
        if (cursor === undefined) return area.focus();
        area.setSelectionRange(cursor.offset, cursor.offset);
        area.focus({ preventScroll: true });
        const { line } = toPlace(area.value, cursor.offset);
        const top = () => (copy.children[line - 1] ?? copy).getBoundingClientRect().top;
        holdLine(element, { top, scrollBy: (pixels) => (element.scrollTop += pixels) }, cursor.top);
        // The listing has wrapped a long line, and this editor may not.
        const letter = placeOfLetter(copy, cursor.offset);
        const beyond = (letter?.right ?? 0) - area.getBoundingClientRect().right;
        if (beyond > 0) area.scrollLeft += beyond + area.clientWidth / 4;
      },
      type: (text) => void document.execCommand("insertText", false, text),
      view() {
        const { selectionStart, selectionEnd, selectionDirection, scrollLeft } = area;
        const isBackward = selectionDirection === "backward";
        const anchor = isBackward ? selectionEnd : selectionStart;
        const caret = isBackward ? selectionStart : selectionEnd;
        const { line, top } = visibleLine(element, copy, toPlace(area.value, caret).line);
        const hasFocus = document.activeElement === area;
        return { anchor, caret, hasFocus, line, top, scrollLeft, highlighted };
      },
      dispose() {
        endWatching();
        fold.dispose();
        frame.remove();
      },
    };
  },
};

/** The preferred line if it is in view, and otherwise the first one that is. */
function visibleLine(element: HTMLElement, copy: HTMLElement, preferred: number): Pick<View, "line" | "top"> {
  const frame = element.getBoundingClientRect();
  const lines = [...copy.children].map((row, index) => ({
    line: index + 1,
    top: row.getBoundingClientRect().top - frame.top,
  }));
  const visible = lines.filter(({ top }) => top >= 0 && top < frame.height);
  return visible.find(({ line }) => line === preferred) ?? visible[0] ?? lines[0]!;
}

/** Indents a new line like the one before, as one step that the reader can undo. */
function indent(event: KeyboardEvent, area: HTMLTextAreaElement): void {
  const before = area.value.slice(0, area.selectionStart);
  const indentation = /(?:^|\n)([ \t]*)[^\n]*$/.exec(before)?.[1] ?? "";
  if (indentation === "") return;
  // Only `insertText` keeps the browser's undo history. If the browser refuses it, the reader gets a plain line
  // break.
  if (document.execCommand("insertText", false, `\n${indentation}`)) event.preventDefault();
}

function outdent(event: InputEvent, area: HTMLTextAreaElement): void {
  const { value, selectionStart: cursor, selectionEnd } = area;
  const spaces = cursor === selectionEnd ? spacesReplacedBy(event, value, cursor) : 0;
  if (spaces > 0) area.setSelectionRange(cursor - spaces, cursor);
}

/** A mark after an invisible copy of the lines before it, which puts it at its line even if some of them wrap. */
function markElement(mark: Mark, source: string): HTMLElement {
  const before = source.split("\n").slice(0, mark.line - 1);
  const place = span("lc-line-place", [...before, "\u200b"].join("\n"));
  const element = span("lc-line-mark", "");
  element.style.setProperty("--line", String(mark.line));
  element.style.setProperty("--columns", String(columnsOf(source, mark)));
  element.append(span("lc-line-message", inlineText(mark)));
  place.append(element);
  return place;
}
