/** The warnings that the runs of a lesson have about their code, such as a route that will never fit. */
import type { LessonIR } from "@lightcone/lessons";
import type { CellResult } from "@lightcone/runtime";
import type { Execution } from "@lightcone/simulation";
import { foldByCause, type Problem } from "../course/problem.ts";
import { inCell } from "./in-cell.ts";
import { drawnRuns } from "./lost-captions.ts";

export function runWarnings(lesson: LessonIR, results: readonly CellResult[]): Problem[] {
  const problems = results.flatMap(({ cell, outputs }) => {
    const warnings = drawnRuns(outputs).flatMap((run) => (run as Execution).appearance?.warnings ?? []);
    return warnings.flatMap(({ message, hint, key }) => {
      const words = { severity: "warning", message, hint, cause: message } as const;
      const own = lesson.cells.filter(({ id }) => id === cell);
      const quoted = key === undefined ? "" : JSON.stringify(key);
      const found = [...own, ...lesson.cells].find(({ source }) => source.includes(quoted)) ?? own[0];
      if (found === undefined) return [];
      const lines = found.source.slice(0, Math.max(0, found.source.indexOf(quoted))).split("\n");
      return inCell(lesson, found, { line: lines.length, column: lines.at(-1)!.length + 1 }, words);
    });
  });
  return foldByCause(problems);
}
