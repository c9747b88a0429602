/** Whose code the output of a lesson's cell shows. All functions are pure. */
import { isLocked } from "./accepted.ts";
import { mistakeIn, type Mistake } from "./blame.ts";
import type { LessonState } from "./lesson-state.ts";
import { canShowLesson, changedCode, drawnOutput, editsSeenBy, runSetAside } from "./shown-output.ts";

export type Origin =
  /** The reader's code in these cells. */
  | { readonly kind: "reader"; readonly cells: readonly string[]; readonly canShowLesson: boolean }
  /** The lesson's code, by the reader's choice or because of a mistake. */
  | { readonly kind: "lesson"; readonly mistake: Mistake | null }
  /** The code before the reader changed these cells. The list is empty until the page knows that a change matters. */
  | { readonly kind: "behind"; readonly cells: readonly string[] };

/** Null if the reader's code plays no part, or if the reader is editing the cell itself. */
export function originOf(state: LessonState, id: string): Origin | null {
  if (isLocked(state, id) || state.references[id] !== undefined) return null;
  const aside = runSetAside(state, id);
  const output = drawnOutput(state, id);
  const changed = changedCode(output, id);
  if (aside !== null && changed.length === 0) {
    const { error } = aside.result;
    return { kind: "lesson", mistake: error && aside.edits ? mistakeIn(state, aside.edits, error) : null };
  }
  const edits = editsSeenBy(state, id);
  const cells = edits.map((edit) => edit.id);
  if (state.cells[id]!.editing && (output.isOwnChanged || cells.includes(id))) return null;
  if (changed.length > 0) {
    const matters = (cell: string) =>
      cell === id || output.from === "run" || state.needs?.[id]?.usedEdits.includes(cell);
    return { kind: "behind", cells: changed.filter(matters) };
  }
  return cells.length === 0
    ? null
    : { kind: "reader", cells, canShowLesson: canShowLesson(state, id, edits) };
}
