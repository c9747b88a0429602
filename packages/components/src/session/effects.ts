/** The cells that show the effect of a cell without output. All functions are pure. */
import type { LessonCell } from "@lightcone/lessons";
import { inputNameOf } from "@lightcone/notebook/inputs";
import { isLocked } from "./accepted.ts";
import { sourceNow } from "./current-inputs.ts";
import type { Lesson } from "./lesson.ts";
import type { LessonState } from "./lesson-state.ts";
import { isAsWritten, shownOutput } from "./shown-output.ts";

/** The outputs that depend on a cell and are out of date, the nearest first. */
export function effectsOf(state: LessonState, { cells, silentCells = [] }: Lesson, id: string): string[] {
  if (!silentCells.includes(id)) return [];
  const cause = cells.find((cell) => cell.id === id)!;
  return cells
    .filter((cell) => !silentCells.includes(cell.id) && chainOf(state, cell.id).includes(id))
    .filter((cell) => isReadyToFollow(state, cell.id))
    .sort((a, b) => linesBetween(a, cause) - linesBetween(b, cause))
    .map((cell) => cell.id);
}

/** Whether a cell is out of date, and needs only the lesson's code and code that the reader has run in this visit. */
export function isReadyToFollow(state: LessonState, id: string): boolean {
  if (isLocked(state, id) || shownOutput(state, id).isCurrent) return false;
  return chainOf(state, id).every(
    (each) => inputNameOf(each) !== null || isAsWritten(state, each) || hasRun(state, each),
  );
}

/** The ids of a cell and of all that it is known to depend on. */
export const chainOf = ({ needs, ancestors }: LessonState, id: string) =>
  needs?.[id]?.chain ?? [...(ancestors?.[id] ?? []), id];

function hasRun(state: LessonState, id: string): boolean {
  const source = sourceNow(state, id);
  return Object.values(state.cells).some(
    ({ run }) => run.phase === "ended" && run.chain.some((ran) => ran.id === id && ran.source === source),
  );
}

const lastLine = ({ position, source }: LessonCell) => position.line + source.split("\n").length;

const linesBetween = (a: LessonCell, b: LessonCell) =>
  Math.max(a.position.line - lastLine(b), b.position.line - lastLine(a));
