import type { LessonProblem, Position } from "../model/ir.ts";

/** A value that was read, or the problems that keep it from being read. */
export type Loaded<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

/** A failed reading may carry the parts that were readable. They serve only to find more mistakes: nothing may publish or grade them. */
export type Salvageable<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problems: readonly LessonProblem[]; readonly partial?: T | undefined };

/** The value, or as much of it as could be read. */
export const readablePart = <T>(read: Salvageable<T>): T | undefined => (read.ok ? read.value : read.partial);

export const readingProblems = (...readings: readonly Loaded<unknown>[]): LessonProblem[] =>
  readings.flatMap((read) => (read.ok ? [] : read.problems));

/** A value that is only partial if there are problems. */
export const withProblems = <T>(value: T, problems: readonly LessonProblem[]): Salvageable<T> =>
  problems.length === 0 ? { ok: true, value } : { ok: false, problems, partial: value };

/** Problems in the order of their places in the file. */
export function inFileOrder(problems: readonly LessonProblem[]): LessonProblem[] {
  return [...problems].sort((a, b) => a.line - b.line || a.column - b.column);
}

export const isError = ({ severity }: LessonProblem): boolean => severity !== "warning";

export const asWarning = (problem: LessonProblem): LessonProblem => ({ ...problem, severity: "warning" });

/** A node of a syntax tree. Nodes that a plugin has made have no position. */
type Placed = { readonly position?: { readonly start: Position } | undefined };

export type Warn = (node: Placed, message: string, hint: string) => void;

/** In `{ file, ...startOf(node) }`, the file of a shared part replaces that of the lesson. */
export const startOf = ({ position }: Placed): Position => ({
  line: position?.start.line ?? 1,
  column: position?.start.column ?? 1,
  ...(position?.start.file !== undefined && { file: position.start.file }),
});

/** The line and the column of the character at this offset. */
export function locateOffset(text: string, offset: number): Position {
  const lines = text.slice(0, offset).split("\n");
  return { line: lines.length, column: lines.at(-1)!.length + 1 };
}
