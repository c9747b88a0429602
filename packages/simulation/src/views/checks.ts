/** The checks of a scene, and their results on one run. */
import { type Phrased, withPeriod } from "@lightcone/base";
import { textOfError } from "../engine/exception.ts";
import type { ScriptLine } from "../clients/scripted.ts";
import type { NodeId, Tagged } from "../protocol/protocol.ts";
import { isRecord } from "../values/is-record.ts";
import { Mistake } from "../values/mistake.ts";
import { aFunction, flag, orAbsent, record, refuse, type Shape, text } from "../values/shape.ts";
import { type ClientAnswer, listAnswers, unansweredIn } from "./answers.ts";
import type { Fields } from "./caption-event.ts";
import { readPhrased } from "./phrased.ts";
import type { SceneEvent } from "./scene-event.ts";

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

/** A check that is called for each answer, until it fails. */
type CheckOfEach<State, Message, Operation> = {
  each(answer: ClientAnswer, ...rest: Parameters<Check<State, Message, Operation>["check"]>): CheckOutcome;
};

/** As in `judge`, a key is a sentence that should be true, or the id of a check that has such a sentence. */
export type SceneChecks<State = Fields, Message = Tagged, Operation = Fields> = Readonly<
  Record<
    string,
    | Check<State, Message, Operation>["check"]
    | Check<State, Message, Operation>
    | CheckOfEach<State, Message, Operation>
  >
>;

export type CheckFailure = {
  readonly says: string;
  readonly reason?: string;
  readonly advice?: string;
  /** The node that did wrong. */
  readonly node?: string;
  /** Whether the check has thrown, or has returned something that is not a result. */
  readonly isMistake?: boolean;
  /** The last sentence of `says`, if it is ours, which a page translates. @internal */
  readonly phrased?: readonly Phrased[];
};

/** The result of a check on one run. */
export type CheckResult = { readonly id: string; readonly sentence: string; readonly failure?: CheckFailure };

const checkWithId = record<Check<Fields, Tagged, Fields>>({ sentence: text, check: aFunction });

const checkOfEach = record<CheckOfEach<Fields, Tagged, Fields>>({ each: aFunction });

const example = '{ "A is done": ({ A }) => A.isDone || "A never finishes." }';

export const readChecks: Shape<SceneChecks> = (value, where) => {
  if (!isRecord(value) || Object.keys(value).length === 0)
    return refuse(value, where, `at least one check under its name, as in ${example}`);
  for (const [key, given] of Object.entries(value)) {
    const place = `${where}[${JSON.stringify(key)}]`;
    if (isRecord(given) && "each" in given) checkOfEach(given, place);
    else if (isRecord(given)) checkWithId(given, place);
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
      node: orAbsent(text),
      isMistake: orAbsent(flag),
      phrased: orAbsent(readPhrased),
    }),
  ),
});

/** The checks in their order, with the ids that `judge` gives. */
export function listChecks(checks: SceneChecks): (Check<Fields, Tagged, Fields> & { readonly id: string })[] {
  let unnamed = 0;
  return Object.entries(checks).map(([key, given]) => {
    if ("sentence" in given) return { id: key, ...given };
    const check = typeof given === "function" ? given : checkEach(given);
    return { id: `check ${(unnamed += 1)}`, sentence: key, check };
  });
}

const checkEach =
  ({ each }: CheckOfEach<Fields, Tagged, Fields>): Check<Fields, Tagged, Fields>["check"] =>
  (states, answers, end) => {
    for (const answer of answers.slice()) {
      const outcome = each(answer, states, answers, end);
      if (outcome !== true) return outcome;
    }
    return true;
  };

const caseName = Symbol("case");

/** The same checks for a case, whose name begins their sentences. Runs that are derived from the case keep it. */
export const checksOfCase = (checks: SceneChecks, name: string): SceneChecks => ({
  ...checks,
  [caseName]: name,
});

type Demands = {
  readonly requests: readonly ScriptLine[] | undefined;
  /** Whether a request without an answer is a failure, even if no check notices it. */
  readonly mustAnswer: boolean;
};

export function resultsOf(
  checks: SceneChecks,
  end: SceneEvent<Fields>,
  { requests = [], mustAnswer }: Demands,
): CheckResult[] {
  const answers = listAnswers(end, requests);
  const name = (checks as { readonly [caseName]?: string })[caseName];
  const listed = listChecks(checks);
  // Each check gets its own list, because it may sort it.
  const failures = listed.map((one) =>
    failureOf(one.sentence, () => one.check(end.states, [...answers], end)),
  );
  if (mustAnswer && !failures.some(Boolean)) failures[failures.length - 1] = silenceIn(end, requests);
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
  readonly told?: { readonly headline?: unknown; readonly advice?: unknown; readonly node?: unknown };
};

const reportedFailure = ({
  says,
  reason,
  told: { headline, advice, node } = {},
}: Reported): CheckFailure => ({
  says: typeof headline === "string" ? headline : says,
  ...(typeof reason === "string" && { reason }),
  ...(typeof advice === "string" && { advice }),
  ...(typeof node === "string" && { node }),
});

function kindOf(outcome: unknown): string {
  if (outcome === undefined || outcome === null) return "nothing";
  if (typeof Object(outcome).then === "function") return "a promise";
  if (Array.isArray(outcome)) return "a list";
  return typeof outcome === "object" ? "an object" : `a ${typeof outcome}`;
}

function silenceIn(
  { history }: SceneEvent<Fields>,
  requests: readonly ScriptLine[],
): CheckFailure | undefined {
  const [client] = unansweredIn(history, requests);
  if (client === undefined) return undefined;
  const says = `${client} has no answer, although no fault has happened.`;
  return { ...ownFailure(says, { key: "unansweredWithoutFault", client }), reason: "no answer" };
}
