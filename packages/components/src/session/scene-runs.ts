/** What a scene shows after the check of its exercise. All functions are pure. */
import { fingerprintOf } from "./fingerprint.ts";
import type { LessonState, SceneRuns } from "./lesson-state.ts";
import { exerciseOfScene } from "./named-scene.ts";
import { isAsWritten } from "./shown-output.ts";

export function sceneRunsOf(state: LessonState, scene: string): SceneRuns {
  const executions = shownExecutions(state, scene);
  if (executions.some(failsCheck) && runsAsJudged(state, scene)) return "failing";
  return executions.flatMap((execution) => fingerprintOf(execution) ?? []);
}

/** The executions in the last result of a cell. */
function shownExecutions(state: LessonState, cell: string): unknown[] {
  const { run } = state.cells[cell]!;
  return (run.phase === "ended" ? run.result.outputs : [])
    .flatMap((output) => (output.kind === "shown" ? [output.shown.data] : []))
    .flatMap((data) => (Array.isArray(data) ? data.map((one) => one?.execution) : [data]))
    .filter((execution) => fingerprintOf(execution) !== undefined);
}

/** The data comes from the sandbox, and has not been checked. */
function failsCheck(execution: unknown): boolean {
  const checks: unknown = Object(execution).appearance?.checks;
  return Array.isArray(checks) && checks.some((check) => check?.failure !== undefined);
}

/** After an edit or with a moved slider, a scene may fail for a reason that the check does not have. */
function runsAsJudged(state: LessonState, scene: string): boolean {
  const { run } = state.cells[scene]!;
  const answer = exerciseOfScene(state, scene);
  return run.phase === "ended" && run.chain.every(({ id }) => id === answer || isAsWritten(state, id));
}
