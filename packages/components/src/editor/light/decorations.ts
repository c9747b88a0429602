/** How the light editor draws its lines: their colors, numbers and indentation, the folded ones, and the highlighted ones. */
import { type EditorState, type Range, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView } from "@codemirror/view";
import { tokenizeLines } from "@lightcone/cells/patterns";
import type { StepMark, WantedPlace } from "../../ui/editor.ts";

/** A step, and the line that has its label. If no line has room for that, it is a tab on the first one. */
export type StepBand = StepMark & { readonly labeledLine: number; readonly isFull: boolean };

export type Looks = {
  /** The number of hidden lines at the top. */
  readonly folded: number;
  /** Lasts until the next edit. */
  readonly highlighted: WantedPlace | null;
  readonly step: StepBand | null;
};

export const changeLooks = StateEffect.define<Partial<Looks>>();

export const looks = StateField.define<Looks>({
  create: () => ({ folded: 0, highlighted: null, step: null }),
  update(before, { docChanged, effects }) {
    let after = docChanged ? { ...before, highlighted: null } : before;
    for (const effect of effects) if (effect.is(changeLooks)) after = { ...after, ...effect.value };
    return after;
  },
  provide: (field) => [
    EditorView.decorations.compute(["doc"], colorTokens),
    EditorView.decorations.compute(["doc", field], decorateLines),
  ],
});

/** The index of the first character after the folded lines. */
export function findFirstShown(state: EditorState): number {
  const line = Math.min(state.field(looks).folded + 1, state.doc.lines);
  return state.doc.line(line).from;
}

function colorTokens({ doc }: EditorState) {
  const ranges: Range<Decoration>[] = [];
  for (const [index, tokens] of tokenizeLines(doc.toString()).entries()) {
    let { from } = doc.line(index + 1);
    for (const { kind, text } of tokens) {
      const to = from + text.length;
      if (to > from) ranges.push(Decoration.mark({ class: `lc-token-${kind}` }).range(from, to));
      from = to;
    }
  }
  return Decoration.set(ranges);
}

function decorateLines(state: EditorState) {
  const { doc } = state;
  const firstShown = findFirstShown(state);
  const ranges = firstShown > 0 ? [Decoration.replace({ block: true }).range(0, firstShown - 1)] : [];
  for (let number = doc.lineAt(firstShown).number; number <= doc.lines; number++) {
    const { from, text } = doc.line(number);
    const attributes = describeLine(number, text, state.field(looks));
    ranges.push(Decoration.line({ attributes }).range(from));
  }
  return Decoration.set(ranges);
}

function describeLine(number: number, text: string, { highlighted, step }: Looks): Record<string, string> {
  const isWithin = (place: { readonly line: number; readonly lastLine?: number } | null) =>
    place !== null && place.line <= number && number <= (place.lastLine ?? place.line);
  const isLabeled = step?.labeledLine === number;
  return {
    class: isWithin(highlighted) ? "lc-light-line lc-line-shown" : "lc-light-line",
    style: `--indent: ${text.replaceAll("\t", "  ").search(/\S|$/)}`,
    "data-number": String(number),
    ...(isWithin(step) && { "data-ran": isLabeled ? step.label : "" }),
    ...(isLabeled && step.isFull && { "data-is-full": "" }),
  };
}
