import { toTestId } from "@lightcone/cells/exercises";
import { type Finding, judgmentIn } from "@lightcone/contract";
import type { CellResult } from "@lightcone/session/result";
import type { Mark } from "../../ui/editor.ts";
import { causeOf, handlerErrorsIn, handlerMistakes } from "@lightcone/session/blame";
import type { LessonState } from "@lightcone/session/lesson-state";

/**
 * The lines of this cell on which the last runs failed: its own runs, and those of cells that depend on it. In an
 * answer, also the lines that made the calls of a failed check. A mark disappears when its code changes.
 */
export function marksOf(
  { cells, checks }: Pick<LessonState, "cells" | "checks">,
  id: string,
): readonly Mark[] {
  const runs = [
    ...Object.values(cells).flatMap(({ run, aside }) => (aside ? [run, aside] : [run])),
    ...Object.values(checks),
  ];
  const marks = runs.flatMap((run): Mark[] => {
    if (run.phase !== "ended") return [];
    const ran = [...run.chain, ...(run.edits ?? [])].find((cell) => cell.id === id);
    if (ran !== undefined && ran.source !== cells[id]?.source) return [];
    const errors = [
      run.result.error ?? [],
      handlerMistakes(handlerErrorsIn(run.result), run.edits ?? []),
    ].flat();
    const failed = errors.flatMap((error) => {
      const { cell, line, column } = error;
      return cell === id && line !== null ? { line, column, message: causeOf(error) } : [];
    });
    return failed.length === 0 && run.chain.at(-1)?.id === toTestId(id) ? markCalls(run.result) : failed;
  });
  if (marks.length === 0) return none;
  // Several cells may report the same error.
  return marks.filter(
    (mark, place) =>
      marks.findIndex(({ line, message }) => line === mark.line && message === mark.message) === place,
  );
}

/** The lines of an answer that made the calls in the run of its first failure. */
function markCalls(result: CellResult): Mark[] {
  const failure = judgmentIn(result)?.findings.find(({ passes, lines }) => !passes && lines !== undefined);
  return (failure?.lines ?? []).map((calls) => ({
    line: calls.line,
    column: null,
    message: describeCalls(calls),
    isCall: true,
  }));
}

/** Such as "2 × POST /charges", which needs no translation. */
export function describeCalls({ request, count, others }: NonNullable<Finding["lines"]>[number]): string {
  const text = request.length > LONGEST_REQUEST ? `${request.slice(0, LONGEST_REQUEST - 1)}…` : request;
  return `${count === 1 ? "" : `${count} × `}${text}${others > 0 ? ", …" : ""}`;
}

const LONGEST_REQUEST = 32;

/** Always the same list, so that code without marks is not drawn again. */
const none: readonly Mark[] = [];
