/** What a scene shows after the check of its exercise. All functions are pure. */
import { parseTestId } from "@lightcone/cells/exercises";
import { fingerprintOf } from "./fingerprint.ts";
import type { LessonState, SceneRuns } from "./lesson-state.ts";
import type { Concerns } from "./store.ts";

export function sceneRunsOf(state: LessonState, scene: string): SceneRuns {
  return shownExecutions(state, scene).flatMap((execution) => fingerprintOf(execution) ?? []);
}

/** Only the exercise and its scene show these runs, so the verdict does not wait for all cells to be rendered. */
export const illustratedCells: Concerns = (action, { references }) => {
  if (action.type !== "illustrated") return undefined;
  const exercise = parseTestId(action.cell)!;
  return new Set([exercise, action.cell, references[exercise]!.scene!]);
};

/** The executions in the last result of a cell. */
function shownExecutions(state: LessonState, cell: string): unknown[] {
  const { run } = state.cells[cell]!;
  return (run.phase === "ended" ? run.result.outputs : [])
    .flatMap((output) => (output.kind === "shown" ? [output.shown.data] : []))
    .flatMap((data) => (Array.isArray(data) ? data.map((one) => one?.execution) : [data]));
}
