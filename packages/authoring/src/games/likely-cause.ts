/** Facts about a scene that are no mistakes in themselves, but that explain why its check has failed. */
import { didYouMean, type LessonCell, type LessonIR } from "@lightcone/mdx";
import type { CellResult } from "@lightcone/cells/runtime";
import { type Execution, readExecution } from "@lightcone/simulation";
import { placed } from "../cells/finding.ts";
import { inPiece } from "../cells/in-cell.ts";
import { drawnRuns } from "../cells/lost-captions.ts";
import { tablesFor } from "../cells/route-tables.ts";
import { warningProblem } from "../cells/run-warnings.ts";
import { asError, type Problem } from "../course/problem.ts";
import { misspelledIn } from "./misspelled.ts";
import { isNeverTrue } from "./never-true.ts";

type Refused = NonNullable<Problem["refused"]>;

/** A better message for the first problem of a scene; null if there is none. */
export function likelyCause(lesson: LessonIR, result: CellResult, problem: Problem): Problem | null {
  const cell = lesson.cells.find(({ id }) => id === result.cell)!;
  const run = readExecution(drawnRuns(result.outputs).at(-1));
  if (run?.appearance?.checks === undefined) return null;
  const cause = causeIn(lesson, cell, run, problem);
  // The cause is only likely, so the author needs the facts too.
  const details = [`Found because: ${problem.message}`, ...(problem.details ?? [])];
  return cause && { ...problem, ...cause, details };
}

function causeIn(lesson: LessonIR, cell: LessonCell, run: Execution, problem: Problem): Problem | null {
  const { stage, failedChecks = [], refused } = problem;
  const warning = refused && run.appearance!.warnings?.find(({ key }) => isMeantFor(key, refused));
  if (warning) return asError(warningProblem(lesson, cell, warning));
  const misplaced = refused && wrongReceiver(cell, run, refused);
  if (misplaced) return { ...problem, ...misplaced };
  if (stage !== "checks" && stage !== "solution" && stage !== "starter") return null;
  const { goal, moves = [], checks = [], hasScenarios } = run.appearance!;
  const atChecks = (message: string, hint: string, sentence?: string) =>
    placed(lesson, [cell], { at: sentence === undefined ? ["checks"] : ["checks", sentence], message, hint });
  if (stage === "starter" && goal === undefined && !hasScenarios)
    return atChecks(
      `the scene \`${cell.id}\` has no \`goal\`, so the opponent makes no move`,
      "Give it a goal with moves or faults, or make the starter fail a check without a move.",
    );
  if (stage === "checks" && run.envelopes.length === 0 && moves.length === 0)
    return atChecks(
      `nothing is sent in the scene \`${cell.id}\``,
      "Give its run `requests`, or give the scene buttons.",
    );
  const hopeless = checks.find(({ sentence, failure }) => failure && isNeverTrue(cell.source, sentence));
  if (hopeless !== undefined)
    return atChecks(
      `the check “${hopeless.sentence}” never returns \`true\`, so every answer fails it`,
      'Return `true` if all is well, as in `condition || "What went wrong."`, with `||` and not `&&`.',
      hopeless.sentence,
    );
  const typo = typoIn(lesson, cell, run);
  if (typo !== null) return typo;
  // The starter of a game usually keeps all checks until a move is made.
  const check = checks.find(({ id, failure }) => failure && failedChecks.includes(id));
  if (stage !== "solution" || goal === undefined || check === undefined) return null;
  return atChecks(
    `the check “${check.sentence}” fails with the solution, and with the starter even without a move`,
    "Correct this check, or the requests and the nodes of the scene. If they are right, correct the solution.",
    check.sentence,
  );
}

function wrongReceiver({ source }: LessonCell, { nodes }: Execution, refused: Refused) {
  const { node, request, isFromClient } = refused;
  const owners = tablesFor(source, request).filter((name) => nodes.includes(name));
  const [owner] = owners;
  if (owner === undefined || owners.includes(node)) return null;
  return {
    message: `the request “${request}” goes to ${node}, but ${owner} has its route`,
    hint: isFromClient
      ? `A request without \`at\` goes to the first service. Write \`at: "${owner}"\` in it, or put ${owner} first.`
      : `Call \`http://${owner}\`, or move the route to ${node}.`,
  };
}

/** Whether a key names the node, or is a route that fits the request up to its first pattern. */
function isMeantFor(key: string | undefined, { node, request }: Refused): boolean {
  if (key === undefined) return false;
  return key === node || request.startsWith(key.split(/[*:?([{<]/)[0]!);
}

function typoIn(lesson: LessonIR, cell: LessonCell, run: Execution): Problem | null {
  const exercise = lesson.exercises.find(({ scene }) => scene === cell.id);
  const [typo] = misspelledIn(cell.source, exercise?.solution.text ?? "", run);
  if (typo === undefined) return null;
  const { noun, name, known, line, column, isInSolution } = typo;
  const words = { message: `the scene has no ${noun} \`${name}\``, hint: didYouMean(name, known).trim() };
  return inPiece(lesson, isInSolution ? exercise!.id : cell.id, { line, column }, words);
}
