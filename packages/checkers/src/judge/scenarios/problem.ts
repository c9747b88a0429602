import { groupDigits } from "@lightcone/base";
import { checkLinearizability, hasFailed } from "@lightcone/histories";
import { type Meter, Mistake, type Run } from "@lightcone/simulation";
import { describeException } from "@lightcone/simulation/parts";
import type { Stuck } from "../../causes/stuck-story.ts";
import { appendAnomaly } from "../../shrink/anomalies/appends.ts";
import { dirtyRead } from "../../shrink/anomalies/reads.ts";
import { leastFailing } from "../../shrink/minimize.ts";
import { ms } from "../../shrink/story/words.ts";
import { latestEvent, type Told } from "../account.ts";
import { Failure } from "../finding.ts";
import { isDeadline, missedDeadlineIn } from "./deadlines.ts";
import type { FullScenario } from "./options.ts";
import { stallIn } from "./progress.ts";
import { tellingEvent } from "./standstill.ts";
import { isCut, type Trial } from "./trial.ts";

/** What is wrong with a run. */
export type Problem = {
  /** Something bad happened, something good did not, the verdict is only about this very run, or there is none. */
  readonly kind: "safety" | "progress" | "other" | "undecided";
  readonly reason: string;
  readonly says: string;
  /** The account for readers, if `says` is not its headline. */
  readonly told?: Told;
  /** The event at which it shows. Needs a trace. */
  readonly event?: () => number;
  /** For a lack of progress: the period in which it was due. */
  readonly stuck?: Stuck;
};

/** A scenario, and the latest sentence of each invariant. */
export type Rules = {
  readonly scenario: FullScenario;
  readonly said: ReadonlyMap<string, string>;
  readonly meter: Meter | null;
};

export const problemIn = (run: Run, trial: Trial, rules: Rules): Problem | null =>
  unsafeIn(run, rules) ?? (isCut(run, trial) ? null : problemAtEndOf(run, trial, rules));

/** For a run that has gone on beyond its planned end, on which the scenario's `wrong` may rely. */
export const laterProblemIn = (run: Run, trial: Trial, rules: Rules): Problem | null =>
  unsafeIn(run, rules) ?? (isCut(run, trial) ? null : noProgressIn(run, trial, rules));

/** The result of a run that neither passes nor shows a fault. */
export const undecided = (says: string): Problem => ({ kind: "undecided", reason: "undecided", says });

const problemAtEndOf = (run: Run, trial: Trial, rules: Rules): Problem | null =>
  floodIn(run, trial) ?? noProgressIn(run, trial, rules) ?? reported("other", rules.scenario.wrong?.(run));

/** Clients that repeat have many open operations at once. Their seed's history has been judged in a run without repeats. */
export const unsafeIn = (run: Run, rules: Rules): Problem | null =>
  violationIn(run, rules) ??
  (run.options.workload?.repeats ? null : (wrongHistoryIn(run, rules) ?? illegalHistoryIn(run, rules)));

export function noProgressIn(run: Run, trial: Trial, { scenario }: Rules): Problem | null {
  const stall = scenario.progress === false ? null : stallIn(run, trial, scenario);
  if (stall) {
    const event = () => tellingEvent(run, stall, scenario.supplied);
    return {
      kind: "progress",
      reason: "no progress",
      says: stall.says,
      told: { ...stall.told, isStall: true },
      event,
      stuck: stall,
    };
  }
  const missed = missedDeadlineIn(run, trial);
  return (
    missed && {
      kind: "progress",
      reason: missed.property,
      says: missed.says,
      told: { property: missed.property },
      event: () => missed.event,
      stuck: missed.stuck,
    }
  );
}

function violationIn(run: Run, { said }: Rules): Problem | null {
  const { exception } = run;
  const violations = run.violations.filter(({ property }) => !isDeadline(run, property));
  if (violations.length === 0) return null;
  const { property, event } = violations[0]!;
  const words =
    exception && violations.length === 1
      ? { reason: "throws", says: describeException(exception) }
      : { reason: property, says: `“${property}” is violated. ${said.get(property) ?? ""}`.trim() };
  const headline = words.reason === property ? said.get(property) || undefined : undefined;
  return { kind: "safety", ...words, told: { headline }, event: () => event };
}

function wrongHistoryIn(run: Run, { scenario: { wrongHistory } }: Rules): Problem | null {
  const problem = reported("safety", wrongHistory?.(run.history));
  if (!problem) return null;
  const isWrong = (count: number) =>
    reported("safety", wrongHistory!(run.history.slice(0, count)))?.reason === problem.reason;
  if (isWrong(0)) return { ...problem, kind: "other" };
  return {
    ...problem,
    event() {
      const { client, at } = run.history[leastFailing(1, run.history.length, isWrong) - 1]!;
      return latestEvent(run, client, at);
    },
  };
}

function illegalHistoryIn(
  run: Run,
  { scenario: { specification, limit = {} }, meter }: Rules,
): Problem | null {
  if (!specification) return null;
  const verdict = checkLinearizability(specification, run.history, { limit }, meter);
  if (verdict.kind === "ok") return null;
  if (verdict.kind === "unknown") return undecided(`The history could not be checked. ${verdict.why}`);
  const { why, blocking, conflict } = verdict.evidence;
  const dirty = conflict && hasFailed(conflict.operation) ? dirtyRead(run.history) : null;
  const anomaly = dirty
    ? `This is a dirty read: ${dirty.sentence}.`
    : appendAnomaly(run.history, verdict.evidence);
  // The description of a call may leave out a null result.
  const result = blocking.result === null ? " It returned null." : "";
  return {
    kind: "safety",
    reason: "not linearizable",
    says: `The history is not linearizable. ${anomaly ?? why + result}`,
    told: { checked: { history: run.history, verdict } },
    event: () => latestEvent(run, blocking.client, blocking.returnedAt),
  };
}

function floodIn({ metrics }: Run, { options: { until } }: Trial): Problem | null {
  if (metrics.events < until.events) return null;
  const says = `The run reached its limit of ${groupDigits(until.events)} events after ${ms(metrics.endedAt)} of ${until.timeMs} ms. Look for messages that trigger each other without end, or for a very short timer.`;
  return { kind: "other", reason: "too many events", says };
}

function reported(kind: Problem["kind"], result: unknown): Problem | null {
  if (result === null || result === undefined) return null;
  if (typeof result === "string") return { kind, reason: result, says: result };
  if (result instanceof Failure) {
    const { says, reason, source, told } = result;
    return {
      kind,
      reason: reason ?? says,
      says,
      told,
      ...(source.event !== undefined && { event: () => source.event! }),
    };
  }
  throw new Mistake(
    `wrong or wrongHistory returned ${typeof result}: return a sentence that says what is wrong, or null.`,
  );
}
