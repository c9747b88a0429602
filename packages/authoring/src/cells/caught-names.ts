/** Warnings about the globals and methods whose errors async code has caught. */
import { type LessonIR, lessonRunBy } from "@lightcone/mdx";
import type { CellResult, CaughtName } from "@lightcone/cells/runtime";
import { foldByCause, type Problem } from "../course/problem.ts";
import { caughtNameText } from "./caught-name-text.ts";
import { inPiece } from "./in-cell.ts";

/** They are only warnings, because a lesson may catch such an error on purpose. */
export function caughtNameWarnings(lesson: LessonIR, results: readonly CellResult[]): Problem[] {
  const hint = "Correct the name, or replace it with something that cells have.";
  const warningOf = (cell: string, missing: CaughtName) =>
    inPiece(
      lessonRunBy(lesson, cell),
      missing.cell,
      { line: missing.line, column: 1 },
      { severity: "warning", message: caughtNameText(missing), hint },
    ) ?? [];
  return foldByCause(
    results.flatMap(({ cell, caughtNames = [] }) => caughtNames.flatMap((name) => warningOf(cell, name))),
  );
}

/** The result as a recording has it. */
export const withoutCaughtNames = ({ caughtNames: _, ...result }: CellResult): CellResult => result;
