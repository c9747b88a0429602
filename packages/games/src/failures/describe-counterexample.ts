/** Describes how a play breaks a check: the sentence, the run, and the opponent's moves. */
import { inSeries, type Phrase, phrase, withPeriod, type Sentence } from "@lightcone/base";
import type { Failure } from "@lightcone/checkers/findings";
import type { Counterexample } from "@lightcone/contract";
import { duration } from "@lightcone/diagrams/executions";
import { phrasing, stagingOf, wordedIn } from "@lightcone/diagrams/scene";
import { describeThrown } from "@lightcone/opponent/describe-thrown";
import type { Refutation } from "@lightcone/opponent/plays/judge-play";
import { resolveGoal } from "@lightcone/opponent/plays/round-rules";
import { listPendingEvents } from "@lightcone/opponent/plays/settle";
import { describeLimit, findReachedLimit } from "@lightcone/opponent/run-limits";
import type { Execution, Meter, Run } from "@lightcone/simulation";
import { type CheckFailure, unansweredIn } from "@lightcone/simulation/parts";
import { applyTurns, exportExecution } from "@lightcone/opponent/plays/play";
import { limitByFairness, USUAL_LONGEST_DELAY_MS } from "@lightcone/opponent/plays/long-delays";
import { type Check, describeSeed, reportFailure } from "./report-failure.ts";
import { describeMoves } from "../script-moves.ts";
import { collectPhrases, joinSentences } from "./sentences.ts";
import { findRefutedRun, nameCounterexample } from "../name-turns.ts";

/** @param runs the scene's own run, and then its cases */
export function describeCounterexample(
  runs: readonly Run[],
  found: Refutation,
  check: Check,
  meter: Meter,
): Failure {
  const counterexample = nameCounterexample(runs, found, meter);
  const { choiceSeed, turns } = counterexample;
  const scene = runs[counterexample.case === undefined ? 0 : counterexample.case + 1]!;
  const run = applyTurns(findRefutedRun(runs, found, meter), turns, meter);
  const execution = exportExecution(run);
  const moves = describeOpponentMoves(counterexample, execution);
  const longestMs = findDelayLimit(counterexample, scene);
  const remarks: Sentence[] =
    longestMs === undefined ? moves : [phrase("longestDelay", { time: duration(longestMs * 1_000) })];
  if (choiceSeed !== undefined) remarks.push(describeSeed(choiceSeed, run));
  const limit = findReachedLimit(execution);
  const failure = describeFailure(counterexample, check, run, execution);
  if (run.exception === null && limit === undefined) remarks.push(...describeEnd(run, execution, failure));
  return reportFailure(failure, {
    check,
    checks: scene.protocol.picture!.checks!,
    run,
    execution,
    // Clues may be folded or left out, and no menu can repeat a long delay.
    causes: longestMs === undefined ? [] : moves,
    remarks,
    limit,
  });
}

function describeFailure(
  counterexample: Counterexample,
  { index }: Check,
  run: Run,
  execution: Execution,
): CheckFailure {
  if (run.exception !== null) return describeThrown(run.exception);
  if (index === 0 && counterexample.violated !== undefined) {
    const violation = [phrase("violated", { property: counterexample.violated })];
    return { says: joinSentences(violation), phrased: collectPhrases(violation), reason: "violates" };
  }
  const limit = findReachedLimit(execution);
  if (limit !== undefined)
    return { ...describeLimit(limit), reason: limit === "events" ? "no end" : "too large" };
  const { checks, goal, mistakes = [] } = execution.appearance ?? {};
  const failure = checks?.[index]?.failure;
  if (failure !== undefined)
    return counterexample.isBeginning ? { advice: describeLimit("events").advice, ...failure } : failure;
  if (counterexample.kind === "idle") return { says: counterexample.duty };
  if (counterexample.kind === "won") {
    const won = [goal?.reached?.text || phrase("opponentReachesGoal")];
    return { says: joinSentences(won), phrased: collectPhrases(won) };
  }
  return { says: ["The goal cannot judge this play.", ...mistakes].join(" "), reason: "mistake" };
}

function describeOpponentMoves({ script, turns }: Counterexample, execution: Execution): Phrase[] {
  const { t, phraseOf } = phrasing();
  if (script.length === 0) return [];
  const moves = describeMoves(script, wordedIn(t, stagingOf(execution)), turns);
  if (moves.length === 0) return [];
  return [phrase("opponentMoves", { count: moves.length, moves: inSeries(moves.map(phraseOf)) })];
}

/** The limit of long delays, if the play has one that may come from their search. That of a menu or a button can be longer. */
function findDelayLimit({ turns, hasLongDelay }: Counterexample, scene: Run): number | undefined {
  const given = resolveGoal(scene)?.faults?.longestDelayMs;
  const longestMs = hasLongDelay ? (given ?? USUAL_LONGEST_DELAY_MS) : given;
  const delays = turns
    .flatMap(({ edits }) => edits.map(({ edit }) => edit))
    .filter((edit) => edit.kind === "delay");
  if (longestMs === undefined || delays.length === 0) return undefined;
  return delays.every(({ forMs }) => forMs <= longestMs) ? limitByFairness(longestMs, scene) : undefined;
}

/** Facts that the sentence of a check is unlikely to mention: an error that a service has survived, and a run without an end. */
function describeEnd(run: Run, execution: Execution, { reason }: CheckFailure): Sentence[] {
  const [error] = Object.values(run.services?.errors ?? {});
  const [client] = unansweredIn(run.history);
  const goesOn = listPendingEvents(execution).length > 0;
  const sentences: Sentence[] = [];
  if (error) sentences.push(withPeriod(`In this run, ${error.words}`));
  if (goesOn) sentences.push(phrase("stillGoesOn", { time: duration(execution.endedAt) }));
  if (client !== undefined && reason !== "no answer")
    sentences.push(phrase(goesOn ? "noAnswerYet" : "neverAnswered", { client }));
  return sentences;
}
