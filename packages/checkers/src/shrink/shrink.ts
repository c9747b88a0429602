import { type Meter, Mistake, optionsOf, replay, type Run } from "@lightcone/simulation";
import { checkedOptions, requireNumber } from "@lightcone/simulation/parts";
import { anomaliesIn } from "./anomalies/anomalies.ts";
import type { Anomaly, AnomalyName } from "./anomalies/anomaly.ts";
import { splitBrain } from "./anomalies/split-brain.ts";
import { type Failure, failureOf } from "./failure.ts";
import { reduce } from "./reduce.ts";
import { removedFrom } from "./removed.ts";
import { Search } from "./search.ts";
import { type Size, sizeOf } from "./size.ts";
import { failureStory } from "./story/story.ts";

/** The options of `shrink`. */
export type ShrinkOptions<State> = {
  /** The maximum number of replays. Default 2,000. */
  readonly limit?: number;
  /** Called after every replay. Returning true ends the search with the smallest run so far. */
  readonly onProgress?: (progress: ShrinkProgress) => boolean | void;
  /**
   * Whether a node with this state acts as the only one (leader, owner). Two such nodes at once are reported as a split
   * brain.
   */
  readonly claims?: (state: State) => boolean;
  /**
   * Parts that must stay. "cluster" keeps the nodes, their versions, and the times of faults and operations. "scenario"
   * also keeps the clients and the duration, so only faults are removed.
   */
  readonly keep?: "cluster" | "scenario";
};

/** `size` is the size of the smallest failing run so far. */
export type ShrinkProgress = { readonly tried: number; readonly kept: number; readonly size: Size };

/** The smallest failing run that was found, and statistics of the search. */
export type Shrunk<State> = {
  readonly run: Run<State>;
  /** Whether no further reduction is possible; false if the limit, `onProgress` or the cell's budget ended the search. */
  readonly complete: boolean;
  /** Present if the cell's budget ended the search. */
  readonly isOutOfBudget?: true;
  /** The number of runs that were tried, and how many of them were kept because they failed and were smaller. */
  readonly tried: number;
  readonly kept: number;
  readonly before: Size;
  readonly after: Size;
  /** The parts that the failure does not need, one sentence each. */
  readonly removed: readonly string[];
  /** The name of the anomaly, if the failure matches a known pattern. */
  readonly anomaly: AnomalyName | null;
  /** The smallest failing run in plain words, one sentence per line. */
  readonly story: string;
};

/**
 * Finds the smallest run that fails in the same way. It reduces chance, nodes, faults, clients and their operations,
 * times and length by replaying runs (delta debugging: Zeller & Hildebrandt, IEEE TSE 28(2), 2002), until no single
 * step makes the run smaller. The same run, predicate and limit always give the same result.
 *
 * A run fails in the same way if the property that the given run violates first is again violated first, or if the
 * predicate returns true. The predicate must be a pure function of the run. Every smaller run is legal under the model
 * of the given one. Shrinking the result again changes nothing, unless the limit was hit.
 *
 * A smaller run misses no further assumption of the protocol, and a node is removed only if the run also fails with it.
 * An `eventually` property describes missing progress, and so does a predicate such as "too few replies". Then only faults
 * are removed, and never their repairs.
 * If the cell's budget ends, the result is the smallest run so far.
 *
 * Throws a `Mistake` if the run does not fail, or does not fail again when it is replayed.
 *
 * @example
 * const _model = systemModel({ timing: asynchronous(), links: lossy({ probability: 0 }) });
 * const _faults = [delay("A", "B", { nth: 1, forMs: 5 }), drop("A", "D", { nth: 2 })];
 * const long = simulate(ping(), { nodes: 4, model: _model, faults: _faults, until: { timeMs: 900 } });
 * const small = shrink(long, (run) => run.metrics.lost > 0);
 * show(small.removed, "What the loss does not need");
 * small.run;
 */
export function shrink<State>(
  run: Run<State>,
  predicate: ((run: Run<State>) => boolean) | null = null,
  options: ShrinkOptions<State> = {},
  meter: Meter | null = null,
): Shrunk<State> {
  if (!(run as Partial<Run> | null)?.options)
    throw new Mistake(
      "shrink needs a run: give the result of simulate. An execution, such as a finding's shows.data, is only a picture of a run. testService shrinks its own failures, and judgmentText tells them.",
    );
  const rules = { limit: "any", onProgress: "function", claims: "function", keep: "any" } as const;
  checkedOptions("shrink", options, rules);
  const { limit = 2_000, onProgress, claims, keep } = options;
  requireNumber(limit, "shrink({ limit })", 1);
  if (keep !== undefined && keep !== "cluster" && keep !== "scenario")
    throw new Mistake(
      `shrink({ keep }) is ${String(keep)}: choose "cluster" or "scenario", or leave it out.`,
    );
  const failure = failureOf(run, predicate, keep === "scenario");
  const search = new Search(run, failure, {
    limit,
    shouldStop: ({ tried, kept, size }) => onProgress?.({ tried, kept, size }) === true,
    meter,
  });
  search.current = replayed(run, failure, search);
  if (failure.isAbsence) reduce(search, "only faults");
  else reduce(search, keep === "cluster" ? "neither nodes nor times" : "everything");
  const smallest = search.current as Run<State>;
  const anomaly = (claims && splitBrainIn(smallest, claims)) ?? anomaliesIn(smallest.history)[0] ?? null;
  const property = failure.property ?? violatedAtEnd(smallest);
  return {
    run: smallest,
    complete: !search.isOver,
    ...(search.isOutOfBudget && { isOutOfBudget: true }),
    tried: search.tried,
    kept: search.kept,
    before: sizeOf(run),
    after: search.size,
    removed: removedFrom(run, smallest),
    anomaly: anomaly?.name ?? null,
    story: failureStory(smallest, property, anomaly) + (search.isOutOfBudget ? outOfBudget : ""),
  };
}

/** If a predicate's run was cut at a violation, the story names it. */
const violatedAtEnd = ({ violations: [first], metrics }: Run): string | null =>
  first?.event === metrics.events - 1 ? first.property : null;

const outOfBudget =
  "\nThe cell's budget of events ended the search, so a smaller run may exist. You can raise the budget under More → “Title, seed and budget”.";

/** Replays the run with a trace. */
function replayed(run: Run, failure: Failure, search: Search): Run {
  const again = search.failing(optionsOf(run));
  if (again) return again;
  if (search.isOutOfBudget && failure.isIn(run)) return run.options.trace ? run : replay(run);
  if (!failure.isIn(run))
    throw new Mistake(
      "shrink was given a run for which the predicate is false: give a run that fails, or another predicate.",
    );
  throw new Mistake(
    "shrink replayed the run and it did not fail again: a handler is not pure, or the predicate is not. selfCheck(run) tells where two runs differ.",
  );
}

function splitBrainIn<State>(run: Run<State>, claims: (state: State) => boolean): Anomaly | null {
  for (let event = 0; event < run.metrics.events; event++) {
    const { nodes } = run.worldAt(event);
    const found = splitBrain(nodes.filter(({ state }) => state !== null) as never, claims);
    if (found) return found;
  }
  return null;
}
