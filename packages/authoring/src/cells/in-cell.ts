import type { LessonCell, LessonIR } from "@lightcone/mdx";
import type { Problem } from "../course/problem.ts";

export type Place = { readonly line: number; readonly column: number };

type Words = Omit<Problem, "file" | keyof Place>;

/** A problem in a cell, with its position in the file of the lesson. */
export function inCell(lesson: LessonIR, cell: LessonCell, place: Place, words: Words): Problem {
  const line = cell.position.line + place.line - 1;
  return { file: lesson.file, line, column: cell.position.column + place.column - 1, ...words };
}

/** A problem in a cell or in the solution of an exercise; null for any other id. */
export function inPiece(lesson: LessonIR, id: string, { line, column }: Place, words: Words): Problem | null {
  const cell = lesson.cells.find((each) => each.id === id);
  if (cell !== undefined) return inCell(lesson, cell, { line, column }, words);
  const exercise = lesson.exercises.find((each) => each.id === id);
  return exercise ? { file: exercise.solution.file, line, column, ...words } : null;
}
