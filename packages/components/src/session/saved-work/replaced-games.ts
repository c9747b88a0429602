/** The marks of games whose cell was replaced, or whose repair has become an exercise. All functions are pure. */
import { achievementId, achievementOf } from "./game-progress.ts";
import type { Change, Done } from "./work.ts";

/** What a lesson has made of its earlier games. */
export type Replacements = {
  /** The id of today's cell, by the id of the cell that it has replaced. */
  readonly replacedCells?: Readonly<Record<string, string>> | undefined;
  readonly exercises?: readonly { readonly id: string; readonly scene?: string | undefined }[] | undefined;
};

/**
 * A row of the progress under today's id. It loses its receipt on the way: the moves of a win may have other names in the new
 * game, and only the test of an exercise can prove that an answer is right.
 */
function presentMark(row: Done, { replacedCells = {}, exercises = [] }: Replacements): Done {
  const mark = achievementOf(row.id);
  if (mark === null) return row;
  const { achievement, variant } = mark;
  const cell = Object.hasOwn(replacedCells, mark.cell) ? replacedCells[mark.cell]! : mark.cell;
  const exercise = achievement === "repaired" ? exercises.find(({ scene }) => scene === cell) : undefined;
  const id = exercise?.id ?? achievementId(achievement, cell, variant);
  return id === row.id ? row : { ...row, id, receipt: null };
}

/** The rows of one lesson under today's ids. A row that has its id already takes precedence. */
export function presentMarks(progress: readonly Done[], replacements: Replacements): Done[] {
  const rows = new Map(progress.map((row) => [row.id, row]));
  for (const row of progress) {
    const present = presentMark(row, replacements);
    if (present === row) continue;
    rows.delete(row.id);
    if (!rows.has(present.id)) rows.set(present.id, present);
  }
  return [...rows.values()];
}

/** The changes that store the progress of one lesson under today's ids. */
export function moveMarks(progress: readonly Done[], replacements: Replacements): Change[] {
  const present = presentMarks(progress, replacements);
  return [
    ...present.filter((row) => !progress.includes(row)).map((put): Change => ({ kind: "progress", put })),
    ...progress
      .filter((row) => !present.includes(row))
      .map((remove): Change => ({ kind: "progress", remove })),
  ];
}
