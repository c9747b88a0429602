/** Computes the recordings of a lesson in memory. Unlike `record`, it checks no types, and one failure does not cost the other outputs. */
import { isDeepStrictEqual } from "node:util";
import { isError, piecesOf, type LessonExercise, type LessonIR } from "@lightcone/lessons";
import type { CourseReader } from "@lightcone/lessons/load";
import { notebook } from "@lightcone/notebook";
import type { CellResult, RunRequest } from "@lightcone/runtime";
import { resultProblems, dependencyProblems } from "../cells/cell-problems.ts";
import { choiceFailures, contentOf, runChoices } from "../recordings/recorded-choices.ts";
import { cellRequests } from "../cells/cell-requests.ts";
import type { Problem } from "../course/problem.ts";
import { firstVariants } from "../drills/check-drills.ts";
import { execute, type ExecuteOptions } from "../execute/execute.ts";
import { readJudged, recordingOf } from "../recordings/exercise-recording.ts";
import { judgeExercises } from "../exercises/judge-exercises.ts";
import { judgeRequest } from "../exercises/judge-request.ts";
import { thrownAsDeclared } from "../recordings/recording.ts";

export type Computed = {
  /** The recordings by their ids. A cell or an exercise that fails has none. */
  readonly recordings: ReadonlyMap<string, object>;
  readonly problems: readonly Problem[];
};

/** @throws {LibraryError} if the library does not load. */
export async function computeRecordings(
  course: CourseReader,
  lesson: LessonIR,
  options: ExecuteOptions,
): Promise<Computed> {
  const recordings = new Map<string, object>();
  const cells = notebook(piecesOf(lesson));
  const failed = new Set(cells.problems.map(({ cell }) => cell));
  // Otherwise a cell that hangs would cost the whole time limit again for each choice and each answer.
  const canRun = ({ chain }: RunRequest) => !chain.some(({ id }) => failed.has(id));

  const requests = cellRequests(lesson, cells).filter(canRun);
  const results = await execute(requests, options);
  const thrown = await thrownAsDeclared(course, lesson);
  for (const result of results) {
    if (isIntended(lesson, result, thrown)) recordings.set(result.cell, result);
    else failed.add(result.cell);
  }

  const choices = await runChoices(lesson, requests.filter(canRun), options);
  for (const choice of choices)
    if (isIntended(lesson, choice.result, thrown)) recordings.set(choice.recording, contentOf(choice));

  const drills = await firstVariants(lesson, options);
  for (const [id, result] of drills.results) recordings.set(id, result);

  const ran = lesson.cells.filter(({ id }) => results.some(({ cell }) => cell === id));
  const problems = [
    ...dependencyProblems(lesson, cells),
    ...resultProblems({ ...lesson, cells: ran }, results, thrown),
    ...choiceFailures(lesson, choices),
    ...drills.problems,
  ];
  for (const exercise of lesson.exercises) {
    if (!canRun(judgeRequest(lesson, exercise, exercise.solution.text))) continue;
    const { recording, errors } = await judge(course, lesson, exercise, options);
    if (errors.length === 0) recordings.set(`exercises/${exercise.id}`, recording);
    problems.push(...errors);
  }
  return { recordings, problems };
}

/** The library may have reworded the errors of the cells in `thrown` since they were recorded. */
function isIntended(lesson: LessonIR, { cell, error }: CellResult, thrown: readonly string[]): boolean {
  if (error === null) return true;
  const { expectThrows } = lesson.cells.find(({ id }) => id === cell)!;
  if (expectThrows !== null && error.message.includes(expectThrows)) return true;
  return thrown.includes(cell) && !["timeout", "crashed"].includes(error.kind);
}

async function judge(
  course: CourseReader,
  lesson: LessonIR,
  exercise: LessonExercise,
  options: ExecuteOptions,
) {
  const recorded = await readJudged(course, lesson);
  const { judged, problems } = await judgeExercises(course, lesson, options, { recorded, only: [exercise] });
  const before = recorded.find(({ id }) => id === exercise.id) ?? null;
  const now = judged[0]!;
  // Only the first format distinguishes wrong answers that fail for the same first reason, so it stays while it is right.
  const isKept = before?.failing !== undefined && isDeepStrictEqual(before.failing, now.failing);
  const recording = recordingOf(lesson, isKept ? { ...now, wrong: before.wrong } : now, before);
  return { recording, errors: problems.filter(isError) };
}
