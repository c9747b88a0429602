/** Computes the recordings of a lesson in memory. Unlike `record`, it checks no types, and it goes on after a failure to find the others. */
import { isError, piecesOf, type LessonExercise, type LessonIR } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import { createNotebook } from "@lightcone/cells";
import type { CellResult, RunRequest } from "@lightcone/cells/runtime";
import { resultProblems, dependencyProblems } from "../cells/cell-problems.ts";
import { choiceFailures, contentOf, runChoices } from "../recordings/recorded-choices.ts";
import { cellRequests } from "../cells/cell-requests.ts";
import { thisRelease } from "../compare/release.ts";
import type { Problem } from "../course/problem.ts";
import { firstVariants } from "../drills/check-drills.ts";
import { execute, type ExecuteOptions } from "../execute/execute.ts";
import { readJudged, recordingOf } from "../recordings/exercise-recording.ts";
import { judgeExercises } from "../exercises/judge-exercises.ts";
import { judgeRequest } from "../exercises/judge-request.ts";
import { readOutput, thrownAsDeclared } from "../recordings/recording.ts";

type Computed = {
  /** The recordings by their ids. They are complete only if no problem is an error. */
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
  const cells = createNotebook(piecesOf(lesson));
  const failed = new Set(cells.problems.map(({ cell }) => cell));
  // Otherwise a cell that hangs would cost the whole time limit again for each choice and each answer.
  const canRun = ({ chain }: RunRequest) => !chain.some(({ id }) => failed.has(id));

  const requests = cellRequests(lesson, cells).filter(canRun);
  const results = await execute(requests, options);
  const reworded = await findReworded(course, lesson, results);
  for (const result of results) {
    if (isDeclared(lesson, result) || reworded.includes(result.cell)) recordings.set(result.cell, result);
    else failed.add(result.cell);
  }

  const choices = await runChoices(lesson, requests.filter(canRun), options);
  for (const choice of choices) recordings.set(choice.recording, contentOf(choice));

  const drills = await firstVariants(lesson, options);
  for (const [id, result] of drills.results) recordings.set(id, result);

  const ran = lesson.cells.filter(({ id }) => results.some(({ cell }) => cell === id));
  const problems = [
    ...dependencyProblems(lesson, cells),
    ...resultProblems({ ...lesson, cells: ran }, results, reworded),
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

/** Whether a cell has no error, or the one that its fence declares. */
export function isDeclared(lesson: LessonIR, { cell, error }: CellResult): boolean {
  if (error === null) return true;
  const { expectThrows } = lesson.cells.find(({ id }) => id === cell)!;
  return expectThrows !== null && error.message.includes(expectThrows);
}

/** The cells that fail at the place where another release recorded their declared error. Only the library's words have changed. */
async function findReworded(course: CourseReader, lesson: LessonIR, results: readonly CellResult[]) {
  const ids: string[] = [];
  for (const id of await thrownAsDeclared(course, lesson)) {
    const recording = await readOutput(course, lesson, id);
    if (!recording.ok || recording.release === thisRelease) continue;
    const before = (recording.value as CellResult).error!;
    const now = results.find(({ cell }) => cell === id)?.error;
    if (now?.kind === before.kind && now.cell === before.cell && now.line === before.line) ids.push(id);
  }
  return ids;
}

async function judge(
  course: CourseReader,
  lesson: LessonIR,
  exercise: LessonExercise,
  options: ExecuteOptions,
) {
  const recorded = await readJudged(course, lesson);
  const { judged, problems } = await judgeExercises(lesson, options, { course, recorded, only: [exercise] });
  const before = recorded.find(({ id }) => id === exercise.id) ?? null;
  return { recording: recordingOf(lesson, judged[0]!, before), errors: problems.filter(isError) };
}
