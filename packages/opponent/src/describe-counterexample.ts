/** Describes how a play breaks a check: the sentence, the run, and the opponent's moves. */
import { decodedPaths, inSeries, type Phrase, phrase, withPeriod } from "@lightcone/base";
import { Failure } from "@lightcone/checkers/findings";
import { duration } from "@lightcone/diagrams/executions";
import { brief, phrasing, stagingOf, wordedIn } from "@lightcone/diagrams/scene";
import { type Execution, type Meter, replay, type Run } from "@lightcone/simulation";
import {
  type CheckFailure,
  hasLoadedDraw,
  isIdleTimer,
  unansweredIn,
  untilException,
} from "@lightcone/simulation/parts";
import type { LocatedCounterexample } from "./attack.ts";
import { applyTurns, exportExecution } from "./game.ts";
import { resolveGoal } from "./round-rules.ts";
import { describeLimit, findReachedLimit } from "./run-limits.ts";
import { describeMoves } from "./script-moves.ts";
import { collectPhrases, joinSentences, type Sentence } from "./sentences.ts";
import { listPendingEvents } from "./settle.ts";

type Check = { readonly id: string; readonly index: number };

/** @param runs the scene's own run, and then its cases */
export function describeCounterexample(
  runs: readonly Run[],
  counterexample: LocatedCounterexample,
  check: Check,
  meter: Meter,
): Failure {
  const { choiceSeed, turns } = counterexample;
  const scene = runs[counterexample.case === undefined ? 0 : counterexample.case + 1]!;
  const seeded =
    choiceSeed === undefined ? scene : untilException(() => replay(scene, { choiceSeed }, meter));
  const played = applyTurns(seeded, turns, meter);
  const execution = exportExecution(played);
  const {
    says: complaint,
    reason = check.id,
    advice,
    phrased: own = [],
  } = describeFailure(counterexample, check, played, execution);
  const moves = describeOpponentMoves(counterexample, execution);
  const longestMs = findLongestDelay(counterexample, scene);
  // A bad call is the likely cause, so it comes first. Clues may be folded or left out, and no menu can repeat a long delay.
  const sentences = [...describeBadCall(execution), complaint];
  const remarks: Sentence[] = [];
  if (longestMs === undefined) remarks.push(...moves);
  else {
    sentences.push(...moves);
    remarks.push(phrase("longestDelay", { time: duration(longestMs * 1_000) }));
  }
  if (choiceSeed !== undefined) remarks.push(describeSeed(choiceSeed, played));
  const limit = findReachedLimit(execution);
  const hasOwnEnd = played.exception === null && limit === undefined;
  if (hasOwnEnd) remarks.push(...describeEnd(played, execution));
  const says = joinSentences(sentences);
  const clues = joinSentences(remarks);
  // The picture of a failure is not a game, but its checks still judge the faults that a reader adds.
  const run = played.drawn({ game: false, checks: scene.protocol.picture!.checks! });
  const event = played.exception?.event ?? findLastActiveEvent(execution);
  const told = {
    headline: played.exception === null ? says : undefined,
    advice,
    ...(clues && { clues }),
    // Errors about code stay English, and so do the sentences around them.
    ...(hasOwnEnd && { phrased: [...own, ...collectPhrases([...sentences, ...remarks])] }),
  };
  const sentence = advice === undefined ? says : `${says} ${advice}`;
  // Such a run may be too large to leave the sandbox, and would take the verdict with it.
  if (limit === "characters") return new Failure(sentence, { reason }, reason, { told });
  return new Failure(sentence, { reason, shows: run, event }, reason, { told, origin: { run } });
}

function describeFailure(
  counterexample: LocatedCounterexample,
  { index }: Check,
  run: Run,
  execution: Execution,
): CheckFailure {
  if (run.exception !== null) {
    const { node, text } = run.exception;
    return { says: withPeriod(`At node ${node}, the code throws ${text}`), reason: "throws" };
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

function describeOpponentMoves({ script, turns }: LocatedCounterexample, execution: Execution): Phrase[] {
  const { t, phraseOf } = phrasing();
  if (script.length === 0) return [];
  const moves = describeMoves(script, wordedIn(t, stagingOf(execution)), turns);
  if (moves.length === 0) return [];
  return [phrase("opponentMoves", { count: moves.length, moves: inSeries(moves.map(phraseOf)) })];
}

/** The goal's `longestDelayMs`, if the play has delays and they are within it. Those of a menu or a button can be longer. */
function findLongestDelay({ turns }: LocatedCounterexample, scene: Run): number | undefined {
  const longestMs = resolveGoal(scene)?.faults?.longestDelayMs;
  const delays = turns
    .flatMap(({ edits }) => edits.map(({ edit }) => edit))
    .filter((edit) => edit.kind === "delay");
  if (longestMs === undefined || delays.length === 0) return undefined;
  return delays.every(({ forMs }) => forMs <= longestMs) ? longestMs : undefined;
}

const describeSeed = (choiceSeed: number, { trace }: Run): Phrase =>
  phrase(hasLoadedDraw(choiceSeed, trace.draws.loadable) ? "extremeDraws" : "unluckyDraws");

/** Facts that the sentence of a check is unlikely to mention: an error that a service has survived, and a run without an end. */
function describeEnd(run: Run, execution: Execution): Sentence[] {
  const [error] = Object.values(run.services?.errors ?? {});
  const [client] = unansweredIn(run.history);
  const goesOn = listPendingEvents(execution).length > 0;
  const sentences: Sentence[] = [];
  if (error) sentences.push(withPeriod(`In this run, ${error.words}`));
  if (goesOn) sentences.push(phrase("stillGoesOn", { time: duration(execution.endedAt) }));
  if (client !== undefined) sentences.push(phrase(goesOn ? "noAnswerYet" : "neverAnswered", { client }));
  return sentences;
}

/** The statuses that mean a mistake in the call itself. */
const BAD_CALLS = [400, 404, 405];

function describeBadCall({ envelopes, messages, nodes }: Execution): Phrase[] {
  const sent = envelopes.map(({ from, to, message }) => ({ from, to, fields: Object(messages[message]) }));
  const answer = sent.find(({ fields }) => fields.type === "Answer" && BAD_CALLS.includes(fields.status));
  const call = sent.find(
    ({ from, fields }) => from === answer?.to && fields.type === "Call" && fields.id === answer.fields.id,
  );
  if (answer === undefined || call === undefined) return [];
  const { status, body } = answer.fields;
  const hasReason = typeof body === "string" && body !== "";
  return [
    phrase("badCall", {
      request: brief(decodedPaths(String(call.fields.request)), 80),
      node: nodes[answer.from]!,
      status: hasReason
        ? phrase("namedValue", { name: status, value: brief(decodedPaths(body), 120) })
        : status,
    }),
  ];
}

/** A run often ends with the timeout of a call that has its answer. */
const findLastActiveEvent = (execution: Execution): number =>
  execution.events.findLastIndex((_, event) => !isIdleTimer(execution, event));
