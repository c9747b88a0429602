/** The warnings that the runs of a lesson have about their code, such as a route that will never fit. */
import type { LessonCell, LessonIR } from "@lightcone/mdx";
import { maskComments } from "@lightcone/cells";
import { toPlace } from "@lightcone/cells/patterns";
import type { CellResult } from "@lightcone/cells/runtime";
import type { Execution } from "@lightcone/simulation";
import { foldByCause, type Problem } from "../course/problem.ts";
import { inCell } from "./in-cell.ts";
import { drawnRuns } from "./lost-captions.ts";

type RunWarning = NonNullable<NonNullable<Execution["appearance"]>["warnings"]>[number];

export function runWarnings(lesson: LessonIR, results: readonly CellResult[]): Problem[] {
  const problems = results.flatMap(({ cell, outputs }) => {
    const warnings = drawnRuns(outputs).flatMap((run) => (run as Execution).appearance?.warnings ?? []);
    const own = lesson.cells.find(({ id }) => id === cell);
    return own ? warnings.map((warning) => warningProblem(lesson, own, warning)) : [];
  });
  return foldByCause(problems);
}

/** A warning of a run that `cell` shows. One without a key is about a thrown Response. */
export function warningProblem(
  lesson: LessonIR,
  cell: LessonCell,
  { message, hint, key, operation }: RunWarning,
): Problem {
  const words = { severity: "warning", message, hint, cause: message } as const;
  for (const one of [cell, ...lesson.cells]) {
    const code = maskComments(one.source);
    const offset = key === undefined ? offsetOfThrow(code, operation) : code.indexOf(JSON.stringify(key));
    if (offset !== -1) return inCell(lesson, one, toPlace(one.source, offset), words);
  }
  return inCell(lesson, cell, { line: 1, column: 1 }, words);
}

/** The throw in the route of this operation, or else that route, or else the only throw. */
function offsetOfThrow(code: string, operation: string | undefined): number {
  const throws = [...code.matchAll(/\bthrow\s+(?:new\s+)?Response\b/g)].map(({ index }) => index);
  const routes = [...code.matchAll(/"([A-Z]+ \/[^"]*)"\s*[:(]/g)];
  const place = routes.findIndex(([, name]) => name === operation);
  if (place === -1) return throws.length === 1 ? throws[0]! : -1;
  const start = routes[place]!.index;
  const end = routes[place + 1]?.index ?? code.length;
  return throws.find((offset) => offset > start && offset < end) ?? start;
}
