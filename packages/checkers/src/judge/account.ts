/** Tells a failure in the order in which readers need it: one sentence, the advice, and the event that shows it. */
import { isBareViolation, withPeriod } from "@lightcone/base";
import {
  type Evidence,
  hasFailed,
  type Operation,
  type Verdict,
  wrongAnswerWords,
} from "@lightcone/histories";
import { type Execution, type HistoryEvent, Mistake, type Run } from "@lightcone/simulation";
import { culpritOf, failurePictureOf, isIdleTimer } from "@lightcone/simulation/parts";
import { briefEventWords, typeOf } from "../causes/event-words.ts";
import { isLost, missedMessages } from "../causes/missed-messages.ts";
import { leadingName } from "../causes/participant-name.ts";
import { repeatAdvice } from "../causes/repeat-advice.ts";
import type { Counterexample } from "@lightcone/explorer";
import { deadlineOf } from "../shrink/absence.ts";
import { findCallingNode } from "./answer-calls.ts";
import {
  type Explaining,
  type Explanation,
  explanationOfCounterexample,
  explanationOfRun,
} from "./explanation.ts";
import type { Account } from "./judgment.ts";

/** What a check knows about its failing run. Without a headline or a history, the first violation is the failure. */
export type Told = {
  readonly headline?: string | undefined;
  /** The violated property, if the headline says no more than its name. */
  readonly property?: string;
  readonly advice?: string | undefined;
  readonly clues?: string | undefined;
  /** Whether the clues are the story of the run, which never replaces the advice. @internal */
  readonly isStory?: boolean;
  readonly node?: string | undefined;
  /** @internal */
  readonly phrased?: Account["phrased"];
  /** @internal */
  readonly story?: Account["story"] | null;
  readonly event?: number | undefined;
  /** Whether something does not happen, so that no event is to blame. */
  readonly isStall?: boolean | undefined;
  readonly checked?: Checked | undefined;
};

/** Leaves the headline to the exception that ended a run. */
export const toldByException = ({ exception }: Run): Told => ({ event: exception?.event });

/** A history and the verdict on it. */
export type Checked = { readonly history: readonly HistoryEvent[]; readonly verdict: Verdict };

/** A longer history makes a result large, and nobody reads its picture. */
const longestHistory = 400;

/** Clues of up to this many characters serve as the advice. Longer ones would push the scene out of view. */
const longestAdvice = 160;

/** The account of a failing run. `shown` is the picture that the finding already has. */
export function accountOfRun(run: Run, told: Told, shown: Execution | readonly HistoryEvent[]): Account {
  const { checked, clues } = told;
  const evidence = checked?.verdict.kind === "illegal" ? checked.verdict.evidence : null;
  const [violation] = run.violations;
  const answered = evidence && latestEvent(run, evidence.blocking.client, evidence.blocking.returnedAt);
  const refusal = evidence && lateRefusalIn(evidence);
  const refused = refusal && latestEvent(run, refusal.client, refusal.returnedAt);
  const known = refused ?? told.event ?? answered ?? violation?.event;
  const wanted = known ?? run.trace.length - 1;
  const isShown = "events" in shown && shown.events[wanted - (shown.skipped ?? 0)] !== undefined;
  const execution = isShown ? shown : failurePictureOf(run, wanted);
  const { skipped = 0 } = execution;
  const event = known ?? skipped + lastTellingEvent(execution);
  const isOnlyViolation = violation !== undefined && isBareViolation(told.headline ?? "", violation.property);
  const headline = evidence
    ? wrongAnswerWords(evidence)
    : told.headline === undefined || isOnlyViolation
      ? violationSentence(run, event, execution)
      : asSentence(told.headline, run.names);
  const usual =
    told.advice ?? (violation ? null : repeatAdvice(execution, event - skipped, checked?.verdict));
  const advice = usual ?? (clues && !told.isStory && clues.length <= longestAdvice ? clues : null);
  const violated = !evidence && run.exception?.event !== event ? accountOfViolation(run, told) : {};
  const isStall = told.isStall === true || violated.violation?.deadlineMs !== undefined;
  const node = told.node ?? violated.node ?? findCallingNode(run, event);
  return {
    headline,
    ...violated,
    ...(advice && { advice }),
    ...(clues && clues !== advice && { clues }),
    ...(told.phrased && { phrased: told.phrased }),
    ...(told.story && { story: told.story }),
    event,
    ...(node !== undefined && { node }),
    ...(isStall && { isStall }),
    ...(!isShown && { execution }),
    ...(evidence &&
      checked!.history !== shown &&
      checked!.history.length <= longestHistory && { checked: checked! }),
  };
}

/** Empty if the check has a sentence of its own. */
function accountOfViolation(run: Run, told: Told): Pick<Account, "violation" | "explanation" | "node"> {
  const { headline, property: named = headline } = told;
  const violation = run.violations.find(
    ({ property }) => named === undefined || named === property || isBareViolation(named, property),
  );
  if (violation === undefined) return {};
  const { property } = violation;
  const deadlineMs = deadlineOf(run, property);
  const explanation = explanationOfRun(run, violation);
  return {
    ...accountOfExplanation(explanation, run.names),
    violation: { property, ...(deadlineMs !== null && { deadlineMs }) },
  };
}

function accountOfExplanation(
  explanation: Explanation | undefined,
  names: readonly string[],
): Pick<Account, "explanation" | "node"> {
  if (explanation === undefined) return {};
  const { says, node } = explanation;
  return { explanation: asSentence(says, names), ...(typeof node === "string" && { node }) };
}

/** A write that is refused after its effect was seen. Until then, no client has been told anything wrong. */
function lateRefusalIn({ blocking, conflict }: Evidence): Operation | null {
  const other = conflict?.operation;
  return other && hasFailed(other) && other.returned! > blocking.returned! ? other : null;
}

/** The account of a counterexample that an exploration found. */
export function accountOfCounterexample(
  protocol: Explaining,
  counterexample: Counterexample<unknown>,
): Account {
  const { property, loopsTo, execution } = counterexample;
  const violation = { property, ...(loopsTo !== null && { deadlineMs: null }) };
  const general = `This order of events violates “${property}”.`;
  if (execution === null) return { headline: general, violation };
  const index = execution.violations[0]?.event ?? execution.events.length - 1;
  const headline = execution.violations.length > 0 ? noLongerHolds(property, execution, index) : general;
  const explanation = explanationOfCounterexample(protocol, counterexample, index);
  return {
    headline,
    ...accountOfExplanation(explanation, execution.nodes),
    violation,
    event: index + (execution.skipped ?? 0),
  };
}

/** In a run with more events, the last ones are often idle, such as heartbeats. */
const fewEvents = 30;

/** The event that shows how a run ends. */
function lastTellingEvent(execution: Execution): number {
  const { events } = execution;
  const isTelling = (event: number) => !isIdleTimer(execution, event);
  const change = events.findLastIndex(
    ({ kind, before, after }, event) => (before !== after || kind === "crash") && isTelling(event),
  );
  return events.length > fewEvents && change >= 0
    ? change
    : events.findLastIndex((_, event) => isTelling(event));
}

/** The latest event of a client up to a time; null means the end of the run. */
export function latestEvent({ trace: { events }, names }: Run, client: string, at: number | null): number {
  const place = names.indexOf(client);
  const isLater = (event: number) => events.at.at(event) > (at ?? Infinity);
  let event = events.length - 1;
  while (event > 0 && ((place >= 0 && events.node.at(event) !== place) || isLater(event))) event--;
  return event;
}

function violationSentence(run: Run, failing: number, execution: Execution): string {
  const { exception, violations } = run;
  if (exception?.event === failing) {
    const { error, node, text } = exception;
    return error instanceof Mistake
      ? error.message
      : withPeriod(`At node ${node}, ${culpritOf(exception)} throws ${text}`);
  }
  const { property, event } = violations[0]!;
  const deadlineMs = deadlineOf(run, property);
  return deadlineMs === null
    ? noLongerHolds(property, execution, event - (execution.skipped ?? 0))
    : `After ${deadlineMs} ms, the time is up, and “${property}” is still not true.`;
}

function noLongerHolds(property: string, execution: Execution, event: number): string {
  const kind = execution.events[event]?.kind;
  if (kind === undefined) return `This run violates “${property}”.`;
  if (kind === "start") return `The nodes have only started, and “${property}” is already false.`;
  const lost = missedMessages(execution, event, null).filter((one) => isLost(one) && one.sentBy < event);
  const loss = lost.length === 1 ? `the message ${typeOf(execution, lost[0]!)} is lost and ` : "";
  return `After ${loss}${briefEventWords(execution, event)}, “${property}” no longer holds.`;
}

/** A test's words as a sentence. */
const asSentence = (text: string, names: readonly string[]): string => withPeriod(capitalize(text, names));

/** The name of a node and an identifier keep their spelling. */
export function capitalize(text: string, names: readonly string[]): string {
  return text.replace(/^[a-z]+\d*(?=[ ,']|$)/, (word) => {
    if (names.includes(word)) return leadingName(word);
    return /\d/.test(word) ? word : word[0]!.toUpperCase() + word.slice(1);
  });
}
