import type { LessonProblem, Position } from "../text/ir.ts";

/** A value that was read, or the problems that keep it from being read. */
export type Loaded<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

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
