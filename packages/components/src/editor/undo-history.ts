/** The undo history of the light editor, in the form in which Monaco adopts it. */
export type UndoHistory = {
  /** The text after each step, oldest first. */
  readonly texts: readonly string[];
  /** The index of the current text. Redo leads to the later ones. */
  readonly at: number;
  /** The kind of the last input and the caret after it, if the next input may belong to the same step. */
  readonly open?: { readonly inputType: string; readonly caret: number };
};

/** The kinds of input that change a word letter by letter. */
const gradual = ["insertText", "insertCompositionText", "deleteContentBackward"];

/** The history after an input event. A step is a word, a run of deletions, or any other change. */
export function withInput({ texts, at, open }: UndoHistory, text: string, inputType: string): UndoHistory {
  if (inputType === "historyUndo" && texts.lastIndexOf(text, at) >= 0)
    return { texts, at: texts.lastIndexOf(text, at) };
  if (inputType === "historyRedo" && texts.includes(text, at)) return { texts, at: texts.indexOf(text, at) };
  const { start, end, inserted } = changeBetween(texts[at]!, text);
  const continues =
    open?.inputType === inputType && start <= open.caret && open.caret <= end && !/\s/.test(inserted);
  const earlier = texts.slice(0, continues ? at : at + 1);
  return {
    texts: [...earlier, text],
    at: earlier.length,
    ...(gradual.includes(inputType) && { open: { inputType, caret: start + inserted.length } }),
  };
}

/** Replaces the characters from `start` up to `end`. */
export type TextChange = { readonly start: number; readonly end: number; readonly inserted: string };

/** The smallest single change that turns one text into another. It never splits a surrogate pair. */
export function changeBetween(before: string, after: string): TextChange {
  const shared = Math.min(before.length, after.length);
  let start = 0;
  while (start < shared && before[start] === after[start]) start++;
  if (start > 0 && isSecondHalf(before[start])) start--;
  let kept = 0;
  while (start + kept < shared && before.at(-1 - kept) === after.at(-1 - kept)) kept++;
  if (isSecondHalf(before[before.length - kept])) kept--;
  return { start, end: before.length - kept, inserted: after.slice(start, after.length - kept) };
}

const isSecondHalf = (unit = "") => /[\udc00-\udfff]/.test(unit);
