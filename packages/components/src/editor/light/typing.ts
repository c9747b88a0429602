/** The keys of the light editor. As in Monaco, it indents new lines and closes no brackets. */
import { historyKeymap, redo, standardKeymap } from "@codemirror/commands";
import { type Extension, Transaction } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { planLineBreak, spacesReplacedBy } from "../outdent.ts";

export function handleTyping(onLeave: () => void): Extension {
  const leave = () => {
    onLeave();
    return false; // a dialog around the editor needs the key too
  };
  return [
    EditorView.inputHandler.of(outdent),
    EditorView.domEventHandlers({ beforeinput: insertLines }),
    keymap.of([
      { key: "Escape", run: leave },
      { key: "Enter", run: breakLine, shift: breakLine },
      { key: "Mod-Shift-z", run: redo },
      ...historyKeymap,
      ...standardKeymap,
    ]),
  ];
}

/** CodeMirror's own commands need a language, or would also repeat the spaces after the cursor. */
function breakLine(view: EditorView): boolean {
  const { state } = view;
  const { from, to } = state.selection.main;
  const [before, after] = planLineBreak(state.sliceDoc(0, from), state.sliceDoc(to, state.doc.lineAt(to).to));
  view.dispatch({
    changes: { from, to, insert: before + after },
    selection: { anchor: from + before.length },
    scrollIntoView: true,
    userEvent: "input",
  });
  return true;
}

/** A keyboard's clipboard inserts several lines at once. The browser would be slow at that, and lose a leading line break. */
function insertLines({ inputType, data }: InputEvent, view: EditorView): boolean {
  if (inputType !== "insertText" || !data?.includes("\n")) return false;
  const range = getSelection()!.getRangeAt(0); // the editor may not have heard of it yet
  const from = view.posAtDOM(range.startContainer, range.startOffset);
  const to = view.posAtDOM(range.endContainer, range.endOffset);
  const insert = view.state.toText(data);
  view.dispatch({
    changes: { from, to, insert },
    selection: { anchor: from + insert.length },
    scrollIntoView: true,
    userEvent: "input.paste",
  });
  return true;
}

function outdent(view: EditorView, from: number, to: number, data: string): boolean {
  // An input method could no longer replace a bracket that has moved.
  if (from !== to || view.composing) return false;
  const start = from - spacesReplacedBy({ inputType: "insertText", data }, view.state.doc.toString(), from);
  if (start === from) return false;
  view.dispatch({
    changes: { from: start, to, insert: data },
    selection: { anchor: start + 1 },
    userEvent: "input.type",
  });
  return true;
}

/** The names of CodeMirror's events, and those that browsers give the same input. */
const inputTypes: Readonly<Record<string, string>> = {
  "input.type": "insertText",
  "input.type.compose.start": "insertCompositionText",
  "input.type.compose": "insertCompositionText",
  "delete.backward": "deleteContentBackward",
  undo: "historyUndo",
  redo: "historyRedo",
};

export const readInputType = (transaction: Transaction): string =>
  inputTypes[transaction.annotation(Transaction.userEvent) ?? ""] ?? "";
