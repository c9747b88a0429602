/** The checks of a scene, and their results on one run. */
import { type Phrased, withPeriod } from "@lightcone/base";
import { textOfError } from "../engine/exception.ts";
import type { NodeId, Tagged } from "../protocol/protocol.ts";
import type { HistoryEvent } from "../trace/history.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import { aFunction, flag, orAbsent, record, refuse, type Shape, text } from "../values/shape.ts";
import type { Untyped } from "../values/untyped.ts";
import type { Fields } from "./caption-event.ts";
import { readPhrased } from "./phrased.ts";
import type { SceneEvent } from "./scene-event.ts";

/** A client's request and its outcome. */
type ClientAnswer = {
  readonly client: NodeId;
  readonly operation: Untyped;
  /** Null unless the request has succeeded. */
  readonly result: Untyped;
  /** Infinity unless the request has succeeded. */
  readonly waitedMs: number;
};

/** True, a sentence that says what is wrong, or the result of `fails`. */
type CheckOutcome = boolean | string | { readonly says: string; readonly reason: string | null };

type Check<State, Message, Operation> = {
  readonly sentence: string;
  check(
    states: Readonly<Record<NodeId, State>>,
    answers: readonly ClientAnswer[],
    end: SceneEvent<State, Message, Operation>,
  ): CheckOutcome;
};

/** As in `judge`, a key is a sentence that should be true, or the id of a check that has such a sentence. */
export type SceneChecks<State = Fields, Message = Tagged, Operation = Fields> = Readonly<
  Record<string, Check<State, Message, Operation>["check"] | Check<State, Message, Operation>>
>;

export type CheckFailure = {
  readonly says: string;
  readonly reason?: string;
  readonly advice?: string;
  /** Whether the check has thrown, or has returned something that is not a result. */
  readonly isMistake?: boolean;
  /** The sentences of `says` that are ours, which a page translates. @internal */
  readonly phrased?: readonly Phrased[];
};

/** The result of a check on one run. */
export type CheckResult = { readonly id: string; readonly sentence: string; readonly failure?: CheckFailure };

const checkWithId = record<Check<Fields, Tagged, Fields>>({ sentence: text, check: aFunction });

const example = '{ "A is done": ({ A }) => A.isDone || "A never finishes." }';

export const readChecks: Shape<SceneChecks> = (value, where) => {
  if (!isRecord(value) || Object.keys(value).length === 0)
    return refuse(value, where, `at least one check under its name, as in ${example}`);
  for (const [key, given] of Object.entries(value)) {
    const place = `${where}[${JSON.stringify(key)}]`;
    if (isRecord(given)) checkWithId(given, place);
    else if (typeof given !== "function") refuse(given, place, `a function, as in ${example}`);
  }
  const checks = listChecks(value as SceneChecks);
  if (checks.some(({ sentence }) => sentence.trim() === ""))
    throw new Mistake(`${where} has a check without a name: name it with a sentence that should be true.`);
  const repeated = checks.find(({ id }, place) => checks.findIndex((other) => other.id === id) < place);
  if (repeated !== undefined)
    throw new Mistake(`${where} has two checks with the id "${repeated.id}": choose another id.`);
  return value as SceneChecks;
};

export const readCheckResult = record<CheckResult>({
  id: text,
  sentence: text,
  failure: orAbsent(
    record<CheckFailure>({
      says: text,
      reason: orAbsent(text),
      advice: orAbsent(text),
      isMistake: orAbsent(flag),
      phrased: orAbsent(readPhrased),
    }),
  ),
});

/** The checks in their order, with the ids that `judge` gives. */
export function listChecks(checks: SceneChecks): (Check<Fields, Tagged, Fields> & { readonly id: string })[] {
  let unnamed = 0;
  return Object.entries(checks).map(([key, given]) =>
    typeof given === "function"
      ? { id: `check ${(unnamed += 1)}`, sentence: key, check: given }
      : { id: key, ...given },
  );
}

const caseName = Symbol("case");

/** The same checks for a case, whose name begins their sentences. Runs that are derived from the case keep it. */
export const checksOfCase = (checks: SceneChecks, name: string): SceneChecks => ({
  ...checks,
  [caseName]: name,
});

/** @param mustAnswer whether a request without an answer is a failure, even if no check notices it */
export function resultsOf(checks: SceneChecks, end: SceneEvent<Fields>, mustAnswer: boolean): CheckResult[] {
  const name = (checks as { readonly [caseName]?: string })[caseName];
  const listed = listChecks(checks);
  // Each check gets its own list, because it may sort it.
  const failures = listed.map((one) =>
    failureOf(one.sentence, () => one.check(end.states, answersIn(end.history), end)),
  );
  if (mustAnswer && !failures.some(Boolean)) failures[failures.length - 1] = silenceIn(end.history);
  return listed.map(({ id, sentence }, place) => {
    const failure = failures[place];
    if (failure === undefined) return { id, sentence };
    return { id, sentence, failure: name ? { ...failure, says: `${name}: ${failure.says}` } : failure };
  });
}

function failureOf(sentence: string, ask: () => unknown): CheckFailure | undefined {
  const subject = `The check “${sentence}”`;
  let outcome: unknown;
  try {
    outcome = ask();
  } catch (error) {
    const says = withPeriod(`${subject} throws ${textOfError(error)}`);
    return { says, reason: "throws", isMistake: true };
  }
  if (outcome === true) return undefined;
  if (outcome === false || outcome === "")
    return ownFailure(`${subject} fails.`, { key: "checkFails", check: sentence });
  if (typeof outcome === "string") return { says: outcome };
  if (isRecord(outcome) && typeof outcome["says"] === "string") return reportedFailure(outcome as Reported);
  const says = `${subject} returned ${kindOf(outcome)}: return true, or a sentence that says what is wrong.`;
  return { says, reason: "mistake", isMistake: true };
}

const ownFailure = (says: string, phrase: Phrased["phrase"]): CheckFailure => ({
  says,
  phrased: [{ text: says, phrase }],
});

/** The result of `fails`. Its class belongs to the checkers, which build on this package. */
type Reported = {
  readonly says: string;
  readonly reason?: unknown;
  readonly told?: { readonly headline?: unknown; readonly advice?: unknown };
};

const reportedFailure = ({ says, reason, told: { headline, advice } = {} }: Reported): CheckFailure => ({
  says: typeof headline === "string" ? headline : says,
  ...(typeof reason === "string" && { reason }),
  ...(typeof advice === "string" && { advice }),
});

function kindOf(outcome: unknown): string {
  if (outcome === undefined || outcome === null) return "nothing";
  if (typeof Object(outcome).then === "function") return "a promise";
  if (Array.isArray(outcome)) return "a list";
  return typeof outcome === "object" ? "an object" : `a ${typeof outcome}`;
}

/** Each request with its last event, if it has ended. */
function requestsIn(history: readonly HistoryEvent[]) {
  const keyOf = ({ client, id }: HistoryEvent) => `${client} ${id}`;
  const ends = new Map(history.filter(({ kind }) => kind !== "invoke").map((end) => [keyOf(end), end]));
  return history
    .filter(({ kind }) => kind === "invoke")
    .map((start) => ({ start, end: ends.get(keyOf(start)) }));
}

const answersIn = (history: readonly HistoryEvent[]): ClientAnswer[] =>
  requestsIn(history).map(({ start: { client, operation, at }, end }) =>
    end?.kind === "ok"
      ? { client, operation, result: end.result, waitedMs: (end.at - at) / 1_000 }
      : { client, operation, result: null, waitedMs: Infinity },
  );

/** The clients with a request that has no answer. An error counts as an answer. */
export const unansweredIn = (history: readonly HistoryEvent[]): NodeId[] => [
  ...new Set(
    requestsIn(history)
      .filter(({ end }) => end === undefined || (end.kind === "info" && end.result === null))
      .map(({ start }) => start.client),
  ),
];

function silenceIn(history: readonly HistoryEvent[]): CheckFailure | undefined {
  const [client] = unansweredIn(history);
  if (client === undefined) return undefined;
  const says = `${client} has no answer, although no fault has happened.`;
  return { ...ownFailure(says, { key: "unansweredWithoutFault", client }), reason: "no answer" };
}
