import { history, redo, undo } from "@codemirror/commands";
import { Annotation, Compartment } from "@codemirror/state";
import { type Command, EditorView, type ViewUpdate } from "@codemirror/view";
import type { Editor, EditorKind, StepMark, View } from "../../ui/editor.ts";
import { findCaretColumn } from "../caret.ts";
import { showFrameAround } from "../frame.ts";
import { holdLine } from "../hold-line.ts";
import { fitsLabel, scrollToLine } from "../step-band.ts";
import { changeBetween } from "../undo-history.ts";
import { keepAboveKeyboard, keepCaretInPane } from "./above-keyboard.ts";
import { changeLooks, findFirstShown, type Looks, looks, type StepBand } from "./decorations.ts";
import { createLineMarks } from "./line-marks.ts";
import { handleTyping, readInputType } from "./typing.ts";

/** Marks a change that the reader has not made. */
const fromOutside = Annotation.define<true>();

const undoSteps = new Compartment();

/**
 * CodeMirror, without a language. It works with the keyboards, selection handles and magnifier of touch screens. Readers who save
 * data or have little memory get this editor too, and all others until Monaco has loaded.
 */
export const lightEditor: EditorKind<Editor & { view(): View }> = {
  leaving: "leaveLightEditor",

  mount(element, options) {
    const { source, label, labelLanguage, describedBy, fillsPane } = options;
    const view = new EditorView({
      parent: element,
      doc: source,
      extensions: [
        looks,
        undoSteps.of(history()),
        handleTyping(options.onLeave),
        EditorView.editorAttributes.of({ class: "lc-light" }),
        EditorView.contentAttributes.of({
          class: "lc-light-input",
          tabindex: "0",
          "aria-label": label,
          "aria-describedby": describedBy,
          ...(labelLanguage && { lang: labelLanguage }),
        }),
        EditorView.domEventHandlers({ blur: () => options.onBlur() }),
        EditorView.updateListener.of(report),
      ],
    });
    const marks = createLineMarks(view);
    const endWatching = fillsPane ? keepCaretInPane(view, element) : keepAboveKeyboard(view);
    const show = (changed: Partial<Looks>) => view.dispatch({ effects: changeLooks.of(changed) });
    const select = (anchor: number) => view.dispatch({ selection: { anchor } });

    function report({ state, docChanged, geometryChanged, selectionSet, transactions }: ViewUpdate) {
      if (geometryChanged) marks.draw();
      const last = transactions.at(-1);
      if (last === undefined || last.annotation(fromOutside)) return;
      if (docChanged) options.onChange(state.doc.toString(), readInputType(last));
      if ((docChanged || selectionSet) && state.selection.main.from < findFirstShown(state))
        options.onEnterFold?.();
    }

    return {
      setValue(text) {
        const normalized = view.state.toText(text).toString(); // the editor's text has no CRLF
        const { start, end, inserted } = changeBetween(view.state.doc.toString(), normalized);
        if (start === end && inserted === "") return;
        view.dispatch({
          changes: { from: start, to: end, insert: inserted },
          annotations: fromOutside.of(true),
          effects: undoSteps.reconfigure([]), // Undo must not bring back parts of the other text
        });
        view.dispatch({ effects: undoSteps.reconfigure(history()) });
      },
      fold(folded) {
        show({ folded });
        const start = findFirstShown(view.state);
        if (view.state.selection.main.from < start) select(start);
      },
      mark: marks.set,
      markStep(mark) {
        // The code must not move under the reader's hands.
        if (mark !== null && !view.hasFocus) scrollToStep(view, element, mark);
        show({ step: mark && placeLabel(view, mark) });
      },
      reveal(place) {
        show({ highlighted: place });
        if (place === null) return;
        const { doc } = view.state;
        const { from, text } = doc.line(Math.min(Math.max(place.line, 1), doc.lines));
        const offset = from + findCaretColumn(text, place.column) - 1;
        if (place.takesFocus) {
          select(offset);
          view.focus();
        }
        const isInBox = fillsPane || showFrameAround(element);
        const where = isInBox
          ? { y: "start" as const, yMargin: element.clientHeight / 5 }
          : { y: "center" as const };
        view.dispatch({ effects: EditorView.scrollIntoView(offset, where) });
      },
      focus(cursor) {
        if (cursor === undefined) {
          view.focus();
          return view.dispatch({ scrollIntoView: true });
        }
        const offset = Math.min(cursor.offset, view.state.doc.length);
        select(offset);
        view.focus();
        const scrollBy = (pixels: number) => (element.scrollTop += pixels);
        holdLine(element, { top: () => measureLineTop(view, offset), scrollBy }, cursor.top);
      },
      type: (text) => view.dispatch(view.state.replaceSelection(text), { userEvent: "input.type" }),
      view() {
        const { anchor, head: caret } = view.state.selection.main;
        const box = element.getBoundingClientRect();
        const caretTop = measureLineTop(view, caret);
        const isCaretInView = caretTop >= box.top && caretTop < box.bottom;
        const first = view.lineBlockAtHeight(box.top - view.documentTop).from;
        const shown = isCaretInView ? caret : Math.max(first, findFirstShown(view.state));
        return {
          anchor,
          caret,
          hasFocus: document.activeElement === view.contentDOM,
          line: view.state.doc.lineAt(shown).number,
          top: measureLineTop(view, shown) - box.top,
          scrollLeft: view.scrollDOM.scrollLeft,
          highlighted: view.state.field(looks).highlighted,
        };
      },
      dispose() {
        endWatching();
        view.destroy();
      },
    };
  },
};

/** Undoes the last edit in the light editor inside this element. */
export const undoEdit = (around: Element): void => runCommand(undo, around);

/** Brings back the edit that was undone last in the light editor inside this element. */
export const redoEdit = (around: Element): void => runCommand(redo, around);

function runCommand(command: Command, around: Element): void {
  const element = around.querySelector<HTMLElement>(".lc-light");
  const view = element && EditorView.findFromDOM(element);
  if (view !== null) command(view);
}

/** The distance from the top of the window to the line at an index. */
function measureLineTop(view: EditorView, offset: number): number {
  view.coordsAtPos(offset); // makes the editor replace its estimates of heights by measurements
  return view.documentTop + view.lineBlockAt(offset).top;
}

/** The editor draws only the lines near the screen, so the step may have no element yet. */
function scrollToStep(view: EditorView, box: HTMLElement, { line }: StepMark): void {
  const { doc } = view.state;
  if (line > doc.lines) return;
  const { from } = doc.line(line);
  const scroll = () => {
    const top = measureLineTop(view, from);
    scrollToLine(box, { top, bottom: top + view.lineBlockAt(from).height });
  };
  scroll();
  view.requestMeasure();
  scroll(); // lines that wrap had only estimated heights before they were drawn
}

/** Puts the label of a step on the first of its lines that has room for it. */
function placeLabel(view: EditorView, mark: StepMark): StepBand {
  const { doc } = view.state;
  const { right } = view.scrollDOM.getBoundingClientRect();
  for (let line = mark.line; line <= Math.min(mark.lastLine, doc.lines); line++) {
    const end = view.coordsAtPos(doc.line(line).to);
    if (end && fitsLabel(right - end.right, mark.label)) return { ...mark, labeledLine: line, isFull: false };
  }
  return { ...mark, labeledLine: mark.line, isFull: true };
}
