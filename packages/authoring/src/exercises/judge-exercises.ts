import type { LessonExercise, LessonIR } from "@lightcone/mdx";
import type { CourseReader } from "@lightcone/mdx/load";
import { rankReasons } from "@lightcone/cells/exercises";
import type { CellResult } from "@lightcone/cells/runtime";
import type { Baseline, OpponentSettings, TaskRules } from "@lightcone/base";
import type { ExecuteOptions } from "../execute/execute.ts";
import { execute } from "../execute/execute.ts";
import { type Problem, type Stage } from "../course/problem.ts";
import { problemOf, variantsOf, type Variant } from "./answer-problem.ts";
import { withFinalTest } from "./final-test.ts";
import {
  collectProbes,
  findPatterns,
  type Patterns,
  type Refuted,
  warnOfAlikeAnswers,
} from "./find-patterns.ts";
import { judgeRequest } from "./judge-request.ts";
import { isOnlyUntested, readJudgmentIn } from "./judgment.ts";
import { findMissingNames } from "./missing-names.ts";
import { findLeakedAnswers } from "./published-answers.ts";
import { isJudgedByScene } from "./test-place.ts";
import { untestedProblem } from "./untested-problem.ts";
import { errorOrigin, failureAtOrigin } from "../cells/cell-problems.ts";

/** The verdicts on the author's answers to an exercise. */
export type JudgedExercise = Partial<Patterns> & {
  readonly id: string;
  /** The verdict on the reference solution. All answers that pass have the same one. */
  readonly solution: string;
  /** The reason for failing that the feedback of each wrong answer explains, by the answer's name. */
  readonly wrong: Readonly<Record<string, string>>;
  /** Only for an exercise that names a scene. */
  readonly baseline?: Baseline | undefined;
  readonly rules?: TaskRules | undefined;
  /** The sentences of the checks that each wrong answer fails. Only for an exercise that is recorded in the first format. */
  readonly failing?: Readonly<Record<string, readonly string[]>>;
};

type Scope = {
  /** The course whose published code must not pass a graded exercise. */
  readonly course?: CourseReader;
  /** The exercises to judge; by default, all. */
  readonly only?: readonly LessonExercise[];
  readonly recorded?: readonly JudgedExercise[];
  /** Judges only the solution, the first wrong answer and new wrong answers of a recorded exercise, and keeps the other verdicts. */
  readonly quick?: boolean | undefined;
  /** Whether the opponent attacks a solution for longer than a reader's answer. */
  readonly isThorough?: boolean;
  /** Whether to replay the recorded probes, which the page has, instead of storing new ones. */
  readonly keepsProbes?: boolean;
};

/** The shares of the usual budget with which the opponent attacks a solution. */
const EFFORT = { quick: 0.05, thorough: 4 };

/**
 * Judges all answers to the exercises of a lesson. Right answers must pass, and the others must fail.
 * The published code of other exercises must not pass a graded one.
 */
export async function judgeExercises(
  lesson: LessonIR,
  options: ExecuteOptions,
  {
    course,
    recorded = [],
    quick = false,
    isThorough = false,
    keepsProbes = quick,
    only = lesson.exercises,
  }: Scope = {},
): Promise<{ readonly judged: readonly JudgedExercise[]; readonly problems: readonly Problem[] }> {
  const exercises = only.map((exercise) => ({
    exercise,
    before: recorded.find(({ id }) => id === exercise.id),
  }));
  const tried = exercises.flatMap(({ exercise, before }) =>
    (quick && before ? sampleOf(exercise, before) : variantsOf(exercise)).map((variant) => ({
      exercise,
      variant,
    })),
  );
  const baselines = new Map(quick ? recorded.map(({ id, baseline }) => [id, baseline]) : []);
  const { results, findBaseline } = await runTrials(lesson, tried, options, { baselines, isThorough });
  const judged: JudgedExercise[] = [];
  const problems: Problem[] = [];
  for (const { exercise, before } of exercises) {
    const own = results.filter((one) => one.exercise === exercise);
    const wrong = reasonsOf(exercise, own, before?.wrong);
    const final = await runFinalTest(lesson, exercise, own, options);
    const decided = own.map((one) => final.find(({ variant }) => variant === one.variant) ?? one);
    const failing = before?.failing && { ...(quick && before.failing), ...failingChecks(own) };
    const inVerdicts = verdictProblems(lesson, decided);
    const isNew = ({ message }: Problem) => !inVerdicts.some((problem) => problem.message === message);
    problems.push(...findMissingNames(exercise).filter(isNew), ...inVerdicts);
    const solved = readJudgmentIn(solutionIn(own)!.result);
    if (course && solved?.passes) {
      const withBaseline = { ...exercise, baseline: findBaseline(exercise) };
      problems.push(...(await findLeakedAnswers(course, lesson, withBaseline, options)));
    }
    const isExplained = solved?.passes && exercise.wrong.some(({ feedback }) => feedback !== "");
    const patterns = isExplained ? await updatePatterns(exercise, listRefuted(own), before) : undefined;
    if (patterns) problems.push(...warnOfAlikeAnswers(exercise, patterns));
    judged.push({
      id: exercise.id,
      solution: solved?.verdict ?? "",
      wrong,
      ...(solved?.baseline && { baseline: findBaseline(exercise) }),
      ...(solved?.rules && { rules: solved.rules }),
      ...(failing && { failing }),
      ...patterns,
    });
  }
  return { judged, problems };

  async function updatePatterns(
    exercise: LessonExercise,
    refuted: readonly Refuted[],
    before?: JudgedExercise,
  ) {
    const probes = keepsProbes ? before?.probes : collectProbes(refuted);
    if (probes === undefined) return undefined;
    if (quick && before?.patterns) return { probes, patterns: before.patterns };
    return findPatterns(lesson, exercise, refuted, probes, options);
  }
}

const listRefuted = (tried: readonly Tried[]): Refuted[] =>
  tried.flatMap(({ exercise, variant, result }) => {
    const answer = exercise.wrong.find(({ file }) => file === variant.file);
    const judgment = answer && readJudgmentIn(result);
    return answer && judgment?.passes === false ? { answer, judgment } : [];
  });

type Search = {
  /** The recorded baselines that stay in force, by the id of the exercise. Their solutions get only a short attack. */
  readonly baselines: ReadonlyMap<string, Baseline | undefined>;
  readonly isThorough: boolean;
};

/** Runs the page's test on each answer. A scene's search can be long, so its other answers run only if the solution has passed. */
async function runTrials(
  lesson: LessonIR,
  trials: readonly Trial[],
  options: ExecuteOptions,
  { baselines, isThorough }: Search,
) {
  const waits = ({ exercise, variant }: Trial) => exercise.scene !== undefined && variant.role !== "solution";
  const first = await run(
    trials.filter((trial) => !waits(trial)),
    ({ id }) => ({ isSolution: true, ...(baselines.get(id) && { effort: EFFORT.quick }) }),
  );
  const judgeFirst = (exercise: LessonExercise) =>
    readJudgmentIn(solutionIn(first.filter((one) => one.exercise === exercise))!.result);
  const findBaseline = (exercise: LessonExercise) =>
    baselines.get(exercise.id) ?? judgeFirst(exercise)?.baseline;
  const isSolved = ({ exercise }: Trial) => judgeFirst(exercise)?.passes;
  const longer = await run(
    first.filter((trial) => isThorough && trial.exercise.scene !== undefined && isSolved(trial)),
    () => ({ isSolution: true, effort: EFFORT.thorough }),
  );
  const early = first.map((one) => longer.find(({ variant }) => variant === one.variant) ?? one);
  const late = await run(trials.filter(waits).filter(isSolved), (exercise) => ({
    baseline: findBaseline(exercise),
  }));
  return { results: [...early, ...late], findBaseline };

  async function run(some: readonly Trial[], instruct: (exercise: LessonExercise) => OpponentSettings) {
    const requests = some.map(({ exercise, variant }) => ({
      ...judgeRequest(lesson, exercise, variant.text),
      opponent: {
        ...(exercise.scene !== undefined && instruct(exercise)),
        ...(variant.role === "wrong" && { listsProbes: true }),
      },
    }));
    const outcomes = requests.length === 0 ? [] : await execute(requests, options);
    return some.map((trial, place): Tried => ({ ...trial, result: outcomes[place]! }));
  }
}

const stageOf: Readonly<Record<Variant["role"], Stage>> = {
  solution: "solution",
  start: "starter",
  right: "plays",
  wrong: "plays",
};

/** If the solution fails, the answers that fail in the same way say nothing new: the cause is in the test, or in code that they share. */
function verdictProblems(lesson: LessonIR, tried: readonly Tried[]): Problem[] {
  const solution = solutionIn(tried)!;
  const untested = findUntestedChecks(solution);
  if (untested !== null) return [untested];
  const isSolved = readJudgmentIn(solution.result)?.passes === true;
  const failureOf = ({ result }: Tried) => result.error?.message ?? readJudgmentIn(result)?.signature;
  return tried
    .filter((one) => isSolved || one === solution || failureOf(one) !== failureOf(solution))
    .flatMap((one) => {
      const problem = verdictProblem(lesson, one);
      return problem ? { stage: stageOf[one.variant.role], ...problem, scene: one.exercise.scene } : [];
    });
}

/** If the solution also fails a check, that may be why it does not get to the others. A scene has messages of its own. */
function findUntestedChecks({ exercise, result }: Tried): Problem | null {
  const judgment = readJudgmentIn(result);
  if (judgment === null || !isOnlyUntested(judgment) || isJudgedByScene(exercise)) return null;
  return untestedProblem(exercise.test.file, `\`${exercise.id}\``, judgment);
}

function verdictProblem(lesson: LessonIR, { exercise, variant, result }: Tried): Problem | null {
  const { error } = result;
  const problem = problemOf(lesson, exercise, variant, result);
  if (problem === null || error === null || error.cell === exercise.id) return problem;
  const missing = findMissingNames(exercise).find(({ file }) => file === variant.file);
  if (missing !== undefined) return missing;
  return (
    failureAtOrigin(lesson, error, `the test of ${variant.file}`) ?? { ...problem, cause: errorOrigin(error) }
  );
}

const solutionIn = (tried: readonly Tried[]) => tried.find(({ variant }) => variant.role === "solution");

/** The answers that a quick check judges. */
function sampleOf(exercise: LessonExercise, before: JudgedExercise): readonly Variant[] {
  const all = variantsOf(exercise);
  const isNew = ({ role, name }: Variant) =>
    role === "wrong" &&
    exercise.wrong.find((one) => one.name === name)!.feedback !== "" &&
    !(name in before.wrong);
  const chosen = (["solution", "wrong"] as const).map((role) => all.find((variant) => variant.role === role));
  return all.filter((variant) => isNew(variant) || chosen.includes(variant));
}

type Trial = { readonly exercise: LessonExercise; readonly variant: Variant };

type Tried = Trial & { readonly result: CellResult };

/** Runs the final test on the answers that pass the page's test. The initial code must already fail in the page. */
async function runFinalTest(
  lesson: LessonIR,
  exercise: LessonExercise,
  tried: readonly Tried[],
  options: ExecuteOptions,
): Promise<readonly Tried[]> {
  const final = withFinalTest(exercise);
  if (final === null) return [];
  const passing = tried.filter(
    ({ variant, result }) => variant.role !== "start" && readJudgmentIn(result)?.passes,
  );
  const requests = passing.map(({ variant }) => judgeRequest(lesson, final, variant.text));
  const results = await execute(requests, options);
  return passing.map(({ variant }, place) => ({ exercise: final, variant, result: results[place]! }));
}

/** The reason that each feedback explains: the first one for which its wrong answer fails now, or failed when it was recorded. */
function reasonsOf(
  { wrong }: LessonExercise,
  judged: readonly Tried[],
  before: Readonly<Record<string, string>> = {},
): Readonly<Record<string, string>> {
  const reasons = wrong
    .filter(({ feedback }) => feedback !== "")
    .flatMap(({ name, file }) => {
      const now = judged.find(({ variant }) => variant.file === file);
      const [reason] = now ? rankReasons(readJudgmentIn(now.result)?.signature ?? "") : [before[name]];
      return reason === undefined ? [] : [[name, reason] as const];
    });
  return Object.fromEntries(reasons);
}

const failingChecks = (tried: readonly Tried[]) =>
  Object.fromEntries(
    tried
      .filter(({ variant }) => variant.role === "wrong")
      .map(({ variant, result }) => [
        variant.name,
        (readJudgmentIn(result)?.findings ?? []).filter(({ passes }) => !passes).map(({ check }) => check),
      ]),
  );
