import { isObject } from "@lightcone/base";
import { type Verdict, wrongAnswerWords } from "@lightcone/histories";
import { type Execution, type HistoryEvent, Mistake, Run } from "@lightcone/simulation";
import {
  describeException,
  describeServices,
  failurePictureOf,
  type Origin,
  originOf,
  type Thrown,
} from "@lightcone/simulation/parts";
import type { Exploration } from "@lightcone/explorer";
import { exploredIn } from "@lightcone/explorer/parts";
import { shrinkForAnswer } from "../shrink/for-answer.ts";
import type { shrink as shrinkRun } from "../shrink/shrink.ts";
import { accountOfCounterexample, accountOfRun, type Checked, type Told } from "./account.ts";
import { findCallingLines } from "./answer-calls.ts";
import type { Finding, Judgment, Shown, Tested } from "./judgment.ts";
import { isObservation, withoutObservations } from "./observations.ts";
import { propertyCode } from "./property-code.ts";
import { findRunGaps } from "./run-gaps.ts";

/** A failure that a test reports. Call `fails` to create one. */
export class Failure {
  readonly says: string;
  readonly reason: string | null;
  /** The reason as a code: the reason itself, unless it is a property. */
  readonly code: string | null;
  readonly shows: Run | readonly HistoryEvent[] | null;
  /** Whether another run fails in the same way. Null compares the first violated property. */
  readonly isSame: ((run: Run) => boolean) | null;
  readonly source: Source;
  readonly told: Told;

  constructor(
    says: string,
    { reason = null, shows = null, isSame = null, event, checked, node }: FailureDetails = {},
    code: string | null = reason,
    source: Source = {},
  ) {
    this.source = { event, ...source };
    this.told = { headline: says, event, checked, node, ...source.told };
    this.says = says;
    this.reason = reason;
    this.code = code;
    this.shows = shows;
    this.isSame = isSame;
  }
}

/** Where a failure was found. If the origin has a `run`, that run is already shrunk and fails at `event`. */
type Source = {
  readonly origin?: Origin;
  readonly seed?: number;
  readonly event?: number | undefined;
  /** The exception of a failure that shows no run. */
  readonly thrown?: Thrown;
  /** Replaces parts of the failure's account. */
  readonly told?: Told;
  /** Gives the account of the shrunk run, whose clients and times may differ from those in the sentence. */
  readonly retell?: (run: Run) => Told;
  /** Present if nothing went wrong, but the situation of the check never arose. */
  readonly untested?: { readonly tested?: Tested };
};

/** The result of a check whose runs left these gaps. */
export const untested = (gaps: readonly string[], tested?: Tested, origin?: Origin): Failure =>
  new Failure(gaps.join(" "), { reason: "untested" }, "untested", {
    untested: { ...(tested && { tested }) },
    ...(origin && { origin }),
  });

export type FailureDetails = {
  /**
   * The kind of failure, which is the same for all answers that fail in this way. It distinguishes wrong answers.
   * Readers do not see it, so a word or two that never change are enough.
   */
  readonly reason?: string | null;
  /** What to look for. It follows the sentence, in smaller type above a scene. The feedback of a wrong answer replaces it there. */
  readonly advice?: string | undefined;
  /** A run or history that shows the failure. */
  readonly shows?: Run | readonly HistoryEvent[] | null;
  /** The name of the node that did wrong, which the picture of the run marks. */
  readonly node?: string | undefined;
  /** Whether a smaller run fails in the same way. Without it, shrinking keeps the violated property. */
  readonly isSame?: ((run: Run) => boolean) | null;
  /** For a scenario's `wrong`: the number of the event that shows the failure best. Its causes are listed. */
  readonly event?: number | undefined;
  /**
   * The run's history and the verdict of `checkLinearizability` on it. If it has a wrong answer, readers are told which
   * client got it and what contradicts it, and the scene ends there.
   */
  readonly checked?: { readonly history: readonly HistoryEvent[]; readonly verdict: Verdict } | undefined;
};

/**
 * The possible results of a check: whether it passes, why it fails, or the result of a library function, which speaks
 * for itself.
 */
export type Outcome =
  | boolean
  | string
  | Failure
  | Passed
  | Judgment
  | Pick<Run, "violations" | "metrics" | "fingerprint">
  | Exploration<unknown>
  | { readonly history: readonly HistoryEvent[]; readonly verdict: Verdict };

/** The result of a check that passes and reports how much it tried. */
export class Passed {
  readonly says: string;
  readonly origin: Origin;
  readonly tested: Tested | undefined;
  constructor(says: string, origin: Origin = {}, tested?: Tested) {
    this.tested = tested;
    this.origin = origin;
    this.says = says;
  }
}

// An answer can reach these classes through `fails` and `overSeeds`, and could make a failure look like a pass.
for (const part of [Failure, Failure.prototype, Passed, Passed.prototype]) Object.freeze(part);

export type Words = Omit<Finding, "id" | "check"> & { readonly origin?: Origin | undefined };

const passed = (says: string | null = null): Words => ({
  passes: true,
  says,
  reason: null,
  code: null,
  shows: null,
});
const failed = (
  says: string,
  reason: string | null,
  shows: Shown | null = null,
  code: string | null = reason,
): Words => ({ passes: false, says, reason, code, shows });

/**
 * Turns the outcome of a check into a finding and shrinks failing runs. Throws a `Mistake` if the outcome is not one of
 * the supported kinds.
 */
export function wordsOfOutcome(outcome: unknown, shrink: typeof shrinkRun): Words {
  if (outcome === true) return passed();
  if (outcome === false) return failed("This does not hold.", null);
  if (typeof outcome === "string") return failed(outcome, null);
  if (outcome instanceof Passed) return wordsOfPass(outcome);
  if (outcome instanceof Failure && outcome.source.untested) return wordsOfUntested(outcome);
  if (outcome instanceof Failure) return wordsOfFailure(outcome, shrink);
  if (outcome instanceof Run) return wordsOfRun(outcome as Run, shrink);
  if (isObject(outcome) && outcome["format"] === "lightcone-judgment")
    return wordsOfJudgment(outcome as Judgment);
  if (isObject(outcome) && "verdict" in outcome && "checked" in outcome)
    return wordsOfExploration(outcome as unknown as Exploration<unknown>);
  if (isObject(outcome) && "verdict" in outcome && "history" in outcome)
    return wordsOfHistory(outcome as Checked);
  throw new Mistake(
    `A check returned ${outcome === undefined ? "nothing" : typeof outcome}: return true, a sentence that says what is wrong, a run, an exploration, or { history, verdict }.`,
  );
}

const wordsOfPass = ({ says, origin, tested }: Passed): Words => ({
  ...passed(says),
  ...(tested && { tested }),
  origin,
});

const wordsOfUntested = ({ says, reason, code, source }: Failure): Words => ({
  ...failed(says, reason, null, code),
  untested: true,
  ...source.untested,
  origin: source.origin,
});

function wordsOfFailure(
  { says, reason, code, shows, isSame, source, told }: Failure,
  shrink: typeof shrinkRun,
): Words {
  if (shows === null)
    return { ...failed(says, reason, null, code), ...(source.thrown && { thrown: source.thrown }) };
  if (!(shows instanceof Run))
    return { ...failed(says, reason, pictureOf(shows, null), code), ...accountOfHistory(shows, told) };
  const { origin, seed, event } = source;
  const isShrinkable = !origin?.run && (isSame !== null || shows.violations.length > 0);
  const { run, story } = isShrinkable ? shrinkForAnswer(shows, isSame, shrink) : { run: shows, story: null };
  const at = event ?? (isShrinkable ? undefined : 0);
  const shown: Shown = {
    type: "execution",
    data: failurePictureOf(run, at),
    story,
    ...(event !== undefined && { event }),
  };
  const violated = run.violations[0]?.property;
  // The events and operations of the original run have other numbers.
  const known =
    source.retell?.(run) ??
    (run === shows ? told : { headline: told.headline, advice: told.advice, isStall: told.isStall });
  const account = accountOfRun(run, known, shown.data as Execution);
  return {
    ...(reason !== null || violated === undefined
      ? failed(says, reason, shown, code)
      : failed(says, violated, shown, propertyCode(run.protocol, violated))),
    account,
    ...findCallingLines(run, account.event!),
    ...(seed !== undefined && { seed }),
    origin: { original: shows, ...(isSame && { isSame }), ...origin, run },
  };
}

function wordsOfRun(run: Run, shrink: typeof shrinkRun): Words {
  const { violations, exception } = run;
  if (violations.length === 0) {
    const gaps = findRunGaps(run);
    const remarks = run.services ? describeServices({ ...run.services, statuses: {} }) : [];
    return gaps.length === 0 ? passed(remarks.join(" ") || null) : wordsOfUntested(untested(gaps));
  }
  const says =
    exception && violations.length === 1
      ? describeException(exception)
      : `“${violations[0]!.property}” is violated.`;
  return wordsOfFailure(new Failure(says, { shows: run }, null, { retell: () => ({}) }), shrink);
}

/** A whole test, such as `testService`, as one check. */
function wordsOfJudgment({ findings }: Judgment): Words {
  const failing = findings.filter(({ passes }) => !passes);
  const finding = failing.find((each) => !each.untested) ?? failing[0];
  if (!finding) {
    const remarks = new Set(findings.flatMap(({ tested }) => describeServices(tested?.services)));
    return { ...passed([...remarks].join(" ") || null), origin: originOf(findings.at(-1)) };
  }
  const { id: _, check, ...words } = finding;
  return { ...words, says: `In “${check}”: ${words.says}`, origin: originOf(finding) };
}

function wordsOfExploration(exploration: Exploration<unknown>): Words {
  const { verdict, checked, complete, unreached } = exploration;
  const { subject } = exploredIn(exploration) ?? {};
  const codeOf = (property: string) => propertyCode(subject, property);
  if (verdict.kind === "unknown" && !complete)
    return withoutEnd(`The exploration did not finish: ${verdict.limit}.`);
  if (verdict.kind === "illegal") {
    const { property, execution, story, steps } = verdict.counterexample;
    // Commands print only the sentence, and a transition system has no story.
    const told = execution || steps.length === 1 ? "" : ` They are: ${lastLabels(steps)}.`;
    const path = steps.length === 2 ? "1 step leads" : `${steps.length - 1} steps lead`;
    const says =
      steps.length === 1
        ? `“${property}” is violated from the start.`
        : `An order of events violates “${property}”: ${path} there.${told}`;
    // The memory and the effort of a search depend on the computer, and a fingerprint must not.
    const shown: Shown = execution
      ? { type: "execution", data: execution, story }
      : { type: "exploration", data: { ...exploration, bytes: 0, effort: null }, story: null };
    const account = accountOfCounterexample(subject ?? {}, verdict.counterexample);
    return { ...failed(says, property, shown, codeOf(property)), account };
  }
  const [never] = unreached;
  if (never !== undefined)
    return {
      ...failed(
        `Nothing bad can happen, but “${never}” never happens either.`,
        `never ${never}`,
        null,
        codeOf(never),
      ),
      untested: true,
    };
  if (verdict.kind === "ok") return passed(checked);
  return wordsOfUntested(untested([`${verdict.limit.charAt(0).toUpperCase()}${verdict.limit.slice(1)}.`]));
}

/** A search that gave up has found nothing wrong. */
const withoutEnd = (says: string): Words => ({ ...failed(says, "no end"), untested: true });

/** The labels of the last 20 steps. The first entry is the initial state, which is not a step. */
function lastLabels(steps: readonly { readonly label: string }[]): string {
  const labels = steps.slice(1).map(({ label }) => label);
  return (labels.length > 20 ? ["…", ...labels.slice(-20)] : labels).join("; ");
}

function wordsOfHistory({ history, verdict }: Checked): Words {
  if (verdict.kind === "ok") {
    if (history.some(isObservation)) return passed();
    if (history.some(({ kind }) => kind === "ok")) return wordsOfUntested(untested([withoutObservations]));
    return wordsOfUntested(untested(["No operation succeeded, so the history has nothing to check."]));
  }
  if (verdict.kind === "unknown") return withoutEnd(verdict.why);
  return {
    ...failed(verdict.evidence.why, "not linearizable", pictureOf(history, verdict)),
    ...accountOfHistory(history, { checked: { history, verdict } }),
  };
}

/** A host may know the run behind a history. */
function accountOfHistory(history: readonly HistoryEvent[], told: Told): Pick<Words, "account"> {
  const { run } = originOf(history) ?? {};
  if (run?.options.trace) return { account: accountOfRun(run, told, history) };
  const { checked } = told;
  if (checked?.verdict.kind !== "illegal") return {};
  return { account: { headline: wrongAnswerWords(checked.verdict.evidence) } };
}

const pictureOf = (history: readonly HistoryEvent[], verdict: Verdict | null): Shown => ({
  type: "history",
  data: { history, verdict },
  story: null,
});
