/** The problems with the verdicts of a scene on the answers that must pass it, and on its starter. */
import type { Judgment } from "@lightcone/contract";
import type { LessonExercise, LessonIR } from "@lightcone/mdx";
import type { Execution } from "@lightcone/simulation";
import { placed } from "../cells/finding.ts";
import type { Problem } from "../course/problem.ts";
import { complaintsWithPlays, runOf, waiterIn } from "./failing-plays.ts";
import { misdirectedIn, refusalProblem } from "./refused-request.ts";

/** `failure` only says that a right answer fails. The result says why, as far as the judgment tells. */
export function refutationProblem(
  lesson: LessonIR,
  exercise: LessonExercise,
  { findings }: Judgment,
  failure: Problem,
): Problem {
  const scene = lesson.cells.find(({ id }) => id === exercise.scene)!;
  const { file } = failure;
  const broken = findings.filter(({ passes, untested }) => !passes && !untested);
  if (broken.length === 0) {
    const untested = findings.filter(({ passes }) => !passes);
    const details = [...new Set(untested.flatMap(({ says }) => says ?? []))];
    const isTooBusy = untested.some(({ phrased }) => phrased?.some(({ phrase }) => phrase.key === "tooBusy"));
    if (isTooBusy)
      return {
        ...failure,
        message: `the scene \`${scene.id}\` cannot finish its test of ${file}`,
        details,
        hint: "Slow that timer or loop down, or allow fewer customers and shorter faults in the scene.",
      };
    return placed(lesson, [scene], {
      at: ["goal"],
      details,
      message: `the scene \`${scene.id}\` has no move or request that tests ${file}`,
      hint: "Correct the goal's `faults` and their `between`, so that they fit a message or a node of the run. Or give the scene a request, or a button that works with this answer.",
    });
  }
  const details = complaintsWithPlays(broken);
  const runs = broken.flatMap((finding) => runOf(finding) ?? []);
  const refused = runs.map(misdirectedIn).find(Boolean);
  const waiter = runs.map(waiterIn).find(Boolean);
  if (refused === undefined && waiter !== undefined)
    return {
      ...failure,
      message: `${failure.message}, and ${waiter.node} still waits for its \`fetch\` to ${waiter.callee}`,
      details,
      hint: `Without a timeout, a \`fetch\` waits forever if a message is lost. Give it one, such as \`signal: AbortSignal.timeout(500)\`. If it need not survive a loss, remove that from the scene or its goal.`,
    };
  if (refused === undefined) {
    const advice = " If it need not survive such faults, remove them from the scene, its goal or its limits.";
    const hint = failure.hint + (runs.every(hasFault) ? advice : "");
    return { ...failure, details, hint, failedChecks: broken.map(({ id }) => id) };
  }
  const problem = refusalProblem(lesson, scene, refused, file);
  const remedy =
    problem.file === file ? "correct that file or the scene's checks" : "make the scene's checks allow it";
  return {
    ...problem,
    details: [...problem.details!, ...details],
    hint: `${problem.hint} If the refusal is intended, ${remedy}.`,
  };
}

/** A solution passes checks about successful requests if it has none. A route of the scene itself may throw on purpose. */
export function findFailingRoute({ id, solution }: LessonExercise, judgment: Judgment): Problem | null {
  const problems = (judgment.failingRoutes ?? []).flatMap(({ route, message, places }) => {
    const place = places.find(({ cell }) => cell === id);
    if (place === undefined) return [];
    return {
      file: solution.file,
      line: place.line,
      column: 1,
      message: `the solution of \`${id}\` throws in every request for ${route}, even without a fault: ${message}`,
      details: ["These requests end with the status 500, so the checks have not seen one that succeeds."],
      hint: "Correct this line, or the route that it calls. To refuse a request on purpose, return a `Response` with an error status.",
    };
  });
  return problems[0] ?? null;
}

const hasFault = ({ faults = [], envelopes }: Execution): boolean =>
  faults.length > 0 || envelopes.some(({ fate }) => fate === "lost");

const evidenceIn = ({ findings }: Judgment) => findings.map(({ check, says }) => `✓ ${check}: ${says}`);

/** What to say if the opponent cannot refute a wrong answer. */
export const unrefutedAnswer = (judgment: Judgment) => ({
  details: evidenceIn(judgment),
  hint: judgment.isOfServices
    ? "Make the scene's checks stricter. If the mistake needs other requests, give the scene `scenarios` with wider `limits`, or a case. If it needs another fault or a second one, allow that in the limits, or allow more `faults` or `moves` in the goal."
    : "Make the scene's checks stricter. If the mistake needs other requests or other nodes, add such a run to the scene's `cases`. If it needs another fault or a second one, allow more `faults` or `moves` in the goal.",
  isUnrefuted: true,
});

/** The same for the starter. */
export function unrefutedStarter({ start, solution, scene }: LessonExercise, judgment: Judgment) {
  // This comes before doubts about the goal, because more moves would refute the solution too.
  if (start.text === solution.text)
    return {
      details: ["It is the same as solution.ts."],
      hint: "Leave something to do.",
      stage: "solution" as const,
    };
  return {
    ...unrefutedAnswer(judgment),
    hint: `No play breaks a check of the scene \`${scene}\`. Leave something to do, allow the \`moves\` and \`faults\` that break this code, or make the checks stricter.`,
  };
}
