/** Plays a scene for `lightcone check`. It only collects facts, because a verdict needs all runs and all values of inputs. */
import type { PlayError, Review, ReviewQuestion } from "@lightcone/contract";
import { waiveBudget } from "@lightcone/opponent/plays/meters";
import { overrideRules, readRoundRules } from "@lightcone/opponent/plays/round-rules";
import { type Execution, executionOf, type Meter, type Run } from "@lightcone/simulation";
import { casesOf, writtenCases } from "@lightcone/simulation/parts";
import { goalOf, outcomeOf } from "./rules/position.ts";
import { trackCoverage } from "./coverage.ts";
import { losesCalls } from "./name-turns.ts";
import { checkDuty, getDuty, hasStrayDuty } from "./duty.ts";
import { SURVEY_EFFORT, surveyGame } from "./endings.ts";
import { createGame, type Game } from "./game.ts";
import { checkLinkNames } from "./link-names.ts";
import { followScript, type Play } from "./script.ts";

/** One review for each run. */
export const answerReview = (runs: readonly Run[], question: ReviewQuestion, meter: Meter): Review[] =>
  runs.map((run) => review(overrideRules(run, question.rules), question, waiveBudget(meter)));

function review(run: Run, { checksDuty, share, listsEndings }: ReviewQuestion, meter: Meter): Review {
  readRoundRules(run); // throws if the second round names an unknown move
  const game = createGame(run, meter);
  const { nodes } = game.start.execution;
  const cases = casesOf(run);
  checkLinkNames(run, nodes);
  // A case takes the scene's links, even if it lacks their nodes.
  for (const one of cases) checkLinkNames(one, [...nodes, ...one.names]);
  const failures = new Map<string | null, PlayError>();
  let win: Review["win"] = null;
  const warnings = new Map<string, Review["warnings"][number]>();
  const noteWarnings = ({ appearance }: Execution) => {
    for (const warning of appearance?.warnings ?? []) warnings.set(warning.message, warning);
  };
  const inCases = cases.map((one) => executionOf(one));
  inCases.forEach(noteWarnings);
  const note = (play: Play) => {
    noteWarnings(play.position.execution);
    const isShorter = (other?: readonly string[] | null) => play.script.length < (other?.length ?? Infinity);
    if (outcomeOf(play.position) === "won" && isShorter(win)) win = play.script;
    for (const failure of listErrors(play))
      if (isShorter(failures.get(failure.option)?.script))
        failures.set(failure.option, { ...failure, script: play.script });
  };
  note({ position: game.start, script: [] });
  const solved = solve(game, note);
  const hasPlays = goalOf(game.start) !== undefined || game.start.execution.appearance?.moves !== undefined;
  let surveyed: Review["surveyed"] = null;
  if (share > 0 && hasPlays) {
    const coverage = trackCoverage(run, game);
    const onPlay = (play: Play) => {
      note(play);
      coverage.add(play.position);
    };
    const { plays, isFinished, endings } = surveyGame(run, { meter, effort: share * SURVEY_EFFORT, onPlay });
    surveyed = { ...coverage.close(), plays, isFinished, endings: listsEndings ? endings : [] };
  }
  const dutyFailure = checksDuty ? explainDutyFailure(run, game, meter) : null;
  const requestsToCrashedNodes = findRequestsToCrashedNodes(run, inCases);
  return {
    win,
    solved,
    dutyFailure,
    hasStrayDuty: hasStrayDuty(run),
    failures: [...failures.values()],
    surveyed,
    warnings: [...warnings.values()],
    requestsToCrashedNodes,
  };
}

function findRequestsToCrashedNodes(run: Run, cases: readonly Execution[]): Review["requestsToCrashedNodes"] {
  const names = writtenCases(run.protocol.picture).map(({ name }) => name);
  return cases.flatMap(({ envelopes, messages, nodes, clients }, index) =>
    envelopes
      .filter(({ from, fate }) => fate === "to-crashed" && from >= nodes.length - clients)
      .map(({ from, to, message }) => ({
        name: names[index]!,
        client: nodes[from]!,
        node: nodes[to]!,
        operation: Object(messages[message]).operation ?? null,
      })),
  );
}

/** `note` sees the position after each move, as a reader does. */
function solve(game: Game, note: (play: Play) => void): Review["solved"] {
  const solution = goalOf(game.start)?.solution;
  if (solution === undefined) return null;
  const { position, problem } = followScript(game, solution, note);
  const opponents = position.turns.find(losesCalls);
  if (opponents !== undefined)
    return {
      outcome: "open",
      reason: `“${opponents.name}” is a move of the opponent, because a reader's crash loses no call. Allow the loss in goal.faults, and write it as a move of its own.`,
    };
  const reason = problem ?? `It ends with: ${position.story.steps.at(-1)!.words()}`;
  return { outcome: outcomeOf(position), reason };
}

function explainDutyFailure(run: Run, game: Game, meter: Meter): Review["dutyFailure"] {
  const dutyFailure = checkDuty(run, meter);
  if (dutyFailure === null) return null;
  const { problem } = followScript(game, getDuty(run)?.play ?? []);
  return problem === null ? [dutyFailure.duty] : [dutyFailure.duty, problem];
}

function listErrors({ position: { execution, thrown } }: Play): Omit<PlayError, "script">[] {
  const { mistakes = [], failedOptions = [] } = execution.appearance ?? {};
  const inPicture = failedOptions.map((option, index) => ({ option, message: mistakes[index]! }));
  return thrown === undefined ? inPicture : [{ option: null, message: thrown }, ...inPicture];
}
