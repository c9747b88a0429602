import { dirname } from "node:path";
import { isError, type LessonIR } from "@lightcone/mdx";
import { createNotebook, type Notebook } from "@lightcone/cells";
import type { CellResult } from "@lightcone/cells/runtime";
import { libraryFile } from "../course/course-files.ts";
import { drillTypeProblems, firstVariants, surveyProblems } from "../drills/check-drills.ts";
import { execute, type ExecuteOptions } from "../execute/execute.ts";
import { asidesOf, exerciseSyntaxProblems, exerciseTypeProblems } from "../exercises/code-problems.ts";
import { judgeExercises, type JudgedExercise } from "../exercises/judge-exercises.ts";
import { piecesOf } from "../exercises/judge-request.ts";
import { judgeMutants, type MutatedExercise } from "../exercises/surviving-mutants.ts";
import { LibraryError } from "../execute/run-in-thread.ts";
import {
  inputProblems,
  problemsByCell,
  cellTypeProblems,
  libraryProblem,
  dependencyProblems,
} from "../cells/cell-problems.ts";
import { choiceFailures, runChoices, type ChoiceResult } from "../recordings/recorded-choices.ts";
import { foldByCause, type Problem } from "../course/problem.ts";
import { type BlockedCode, sourcesOf, trackBlockedCode } from "./blocked-code.ts";
import { atStage } from "./causes.ts";
import { type OpenContext, executeOptions } from "../cells/context.ts";
import { cellRequests } from "../cells/cell-requests.ts";
import { withoutFollowingErrors } from "../types/type-advice.ts";
import { runWarnings } from "../cells/run-warnings.ts";
import { caughtNameWarnings, withoutCaughtNames } from "../cells/caught-names.ts";

/** For a preview, which shows the outputs of cells before the exercises are judged. */
type Preview = {
  onOutputs(outputs: Outputs): Promise<void>;
  /** Ends the judging of exercises. The run then rejects with its reason. */
  readonly signal: AbortSignal;
};

export type Outputs = {
  readonly results: readonly CellResult[];
  readonly choices?: readonly ChoiceResult[];
  readonly drills?: ReadonlyMap<string, CellResult>;
};

/** What `check` needs of the recordings before it compares them. */
type Recorded = {
  readonly judged: readonly JudgedExercise[];
  /** The cells whose recorded error has the text of their `expect-throws`. */
  readonly thrown: readonly string[];
};

/** The results of a lesson without problems, or its problems. */
export type LessonRun =
  | {
      readonly ok: true;
      readonly lesson: LessonIR;
      readonly results: readonly CellResult[];
      readonly choices?: readonly ChoiceResult[];
      /** The first variant of each drill, by the id of its recording. */
      readonly drills?: ReadonlyMap<string, CellResult>;
      readonly judged: readonly JudgedExercise[];
      readonly warnings?: readonly Problem[];
      readonly mutated?: readonly MutatedExercise[];
    }
  | {
      readonly ok: false;
      /** Empty if the only cause is a broken module. */
      readonly problems: readonly Problem[];
      /** Those of the cells that no mistake affects. */
      readonly results: readonly CellResult[];
      readonly blocked: BlockedCode;
    };

/**
 * Finds out how the cells of a lesson depend on each other, checks their types, and runs each of them once. Each step leaves out the
 * code in which an earlier step has found a mistake, and all code that depends on it. After such a mistake, a preview ends once the cells have run.
 */
export async function runLesson(
  context: OpenContext,
  lesson: LessonIR,
  recorded?: Recorded,
  preview?: Preview,
): Promise<LessonRun> {
  const { course } = context;
  const sources = piecesOf(lesson);
  if (sources.length === 0 && lesson.drills === undefined)
    return { ok: true, lesson, results: [], judged: [] }; // no need to load the compiler
  const cells = createNotebook(sources);
  const blocked = trackBlockedCode(cells, context.brokenModules);
  const problems = atStage("code", lesson, staticProblems(context, lesson, cells, blocked));
  const isSoundFile = ({ file }: { readonly file: string }) =>
    !problems.some((problem) => problem.file === file);
  const failure = (results: readonly CellResult[] = []): LessonRun => ({
    ok: false,
    problems: foldByCause(problems),
    results,
    blocked,
  });

  try {
    const options = await executeOptions(context);
    const {
      results,
      choices,
      problems: inCells,
      warnings,
    } = await runCells(lesson, cells, blocked, options, recorded);
    problems.push(...atStage("code", lesson, inCells));
    if (preview && problems.length > 0) return failure(results);
    const sound = blocked.soundPart(lesson);
    const drilled = { ...lesson, drills: sound.drills?.filter(isSoundFile) ?? [] };
    const { results: drills, problems: inDrills } = await firstVariants(drilled, options);
    problems.push(...inDrills);
    const quick = context.quick === true && !context.again;
    // Only `check` surveys, so that an author can look at an unfinished drill.
    if (recorded !== undefined)
      for (const drill of drilled.drills.filter(({ id }) => drills.has(`drills/${id}`)))
        problems.push(...(await surveyProblems(drill, options, quick)));
    if (problems.length === 0) await preview?.onOutputs({ results, choices, drills });
    const judging = { ...options, signal: preview?.signal };
    const { judged, problems: inAnswers } = await judgeExercises(lesson, judging, {
      course,
      only: sound.exercises.filter((exercise) => sourcesOf(exercise).every(isSoundFile)),
      recorded: recorded?.judged ?? [],
      quick,
      isThorough: recorded !== undefined && !quick,
      keepsProbes: recorded !== undefined,
    });
    problems.push(...inAnswers, ...warnings);
    if (problems.some(isError) || countParts(sound) < countParts(lesson)) return failure(results);
    const mutated = context.mutants && (await judgeMutants(course, lesson, judged, options));
    return {
      ok: true,
      lesson,
      results,
      choices,
      drills,
      judged,
      warnings: problems,
      ...(mutated && { mutated }),
    };
  } catch (error) {
    if (!(error instanceof LibraryError)) throw error;
    problems.push(libraryProblem(error, course.nameOf(libraryFile)));
    return failure();
  }
}

const countParts = ({ cells, exercises, drills = [] }: LessonIR) =>
  cells.length + exercises.length + drills.length;

/** The mistakes in syntax, names and types. Their code becomes blocked. */
function staticProblems(
  context: OpenContext,
  lesson: LessonIR,
  cells: Notebook,
  blocked: BlockedCode,
): Problem[] {
  const inSyntax = [...dependencyProblems(lesson, cells), ...exerciseSyntaxProblems(lesson)];
  blocked.add(cells.problems.map(({ cell }) => cell));
  const sound = blocked.soundPart(lesson);
  const all = context.typeCheck(cells, dirname(context.course.pathOf(lesson.file)), asidesOf(lesson));
  const intended = new Map(lesson.cells.map(({ id, expectError }) => [id, expectError]));
  const found = withoutFollowingErrors(all, intended);
  blocked.add(all.filter(({ cell, code }) => code !== intended.get(cell)).map(({ cell }) => cell));
  return [
    ...inSyntax,
    ...inputProblems(lesson, found),
    ...cellTypeProblems(sound, found),
    ...exerciseTypeProblems(sound, found).filter(
      ({ file }) => !inSyntax.some((problem) => problem.file === file),
    ),
    ...drillTypeProblems(context, sound),
  ];
}

/** Runs the cells that are not blocked. Those that fail become blocked, and so does the code in which their errors arose. */
async function runCells(
  lesson: LessonIR,
  cells: Notebook,
  blocked: BlockedCode,
  options: ExecuteOptions,
  recorded?: Recorded,
) {
  const requests = cellRequests(lesson, cells);
  const soundRequests = () => requests.filter(({ chain }) => !blocked.has(chain.at(-1)!.id));
  const listing = soundRequests().map((request) => ({ ...request, listsCaughtNames: true }));
  const listed = await execute(listing, options);
  const results = listed.map(withoutCaughtNames);
  const inCells = problemsByCell(lesson, results, recorded?.thrown);
  const failed = results.filter(({ cell }) => inCells.get(cell)?.length);
  blocked.add(failed.flatMap(({ cell, error }) => [cell, error?.cell ?? cell]));
  const choices = await runChoices(lesson, soundRequests(), options);
  return {
    results: results.filter(({ cell }) => !blocked.has(cell)),
    choices,
    warnings: [...caughtNameWarnings(lesson, listed), ...runWarnings(lesson, results)],
    problems: [...[...inCells.values()].flat(), ...choiceFailures(lesson, choices)],
  };
}
