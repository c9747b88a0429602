import type { LessonCell, LessonIR } from "@lightcone/lessons";
import type { Problem } from "../course/problem.ts";

export type Place = { readonly line: number; readonly column: number };

/** A problem in a cell, with its position in the file of the lesson. */
export function inCell(
  lesson: LessonIR,
  cell: LessonCell,
  place: Place,
  words: { message: string; hint: string; details?: readonly string[] },
): Problem {
  const line = cell.position.line + place.line - 1;
  return { file: lesson.file, line, column: cell.position.column + place.column - 1, ...words };
}
