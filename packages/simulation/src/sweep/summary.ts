/** The combined results of many runs. The summaries of parts of a sweep can be merged in any way, with the same result. */
import { Mistake } from "../values/mistake.ts";
import { type Coverage, mergeCoverage } from "./coverage.ts";
import { type Distribution, distributionOf, extreme, mergeDistributions } from "./distribution.ts";
import { joined, mapped } from "./named.ts";

/** The results of one run. */
export type RunReport = {
  readonly seed: number;
  /** The number of events, messages sent, messages lost, and so on. */
  readonly counts: Readonly<Record<string, number>>;
  /** For each checked property, whether it was violated. */
  readonly failed: Readonly<Record<string, boolean>>;
  /** For each `sometimes` property, whether the run reached it. */
  readonly reached: Readonly<Record<string, boolean>>;
  /** The measurements, each any number of integers. Times are in microseconds. */
  readonly measures: Readonly<Record<string, readonly number[]>>;
  /** What the run tested. */
  readonly coverage?: Coverage;
};

/** The number of runs in which something was checked, how often it occurred, and the smallest seed where it did. */
export type Tally = { readonly runs: number; readonly hits: number; readonly firstSeed: number | null };

/** The result of a sweep: how often each property failed or was reached, and the distributions of the measures. */
export type Summary = {
  readonly runs: number;
  /** The sums over all runs. If runs of a sweep ended at `until.events`, `atEventLimit` is their number; `cutOff` counts those that ended at its default. */
  readonly counts: Readonly<Record<string, number>>;
  /** For each property, the runs that violated it. */
  readonly failed: Readonly<Record<string, Tally>>;
  /** For each `sometimes` property, the runs that reached it. With 0 hits, no run did. */
  readonly reached: Readonly<Record<string, Tally>>;
  readonly measures: Readonly<Record<string, Distribution>>;
  /** What the runs tested. It is missing if they had no faults, no clients and no `eventually` properties. */
  readonly coverage?: Coverage;
};

/** The summary of no runs. `addRun` adds to it. */
export const emptySummary: Summary = { runs: 0, counts: {}, failed: {}, reached: {}, measures: {} };

/**
 * Adds one run to a summary. Add each seed only once.
 * Throws a `Mistake` if a seed, a count or a sample is not an integer.
 */
export const addRun = (summary: Summary, run: RunReport): Summary => merge(summary, summaryOf(run));

function summaryOf({ seed, counts, failed, reached, measures, coverage }: RunReport): Summary {
  if (!Number.isSafeInteger(seed)) throw new Mistake(`A run has the seed ${String(seed)}: give an integer.`);
  const tally = (isHit: boolean): Tally =>
    isHit ? { runs: 1, hits: 1, firstSeed: seed } : { runs: 1, hits: 0, firstSeed: null };
  return {
    runs: 1,
    counts: mapped(counts, (count, name) => {
      if (Number.isSafeInteger(count) && count >= 0) return count;
      throw new Mistake(`The count "${name}" is ${String(count)}: give an integer, zero or more.`);
    }),
    failed: mapped(failed, tally),
    reached: mapped(reached, tally),
    measures: mapped(measures, distributionOf),
    ...(coverage && { coverage }),
  };
}

/** Combines two summaries. The order and the grouping of merges make no difference. */
export function merge(a: Summary, b: Summary): Summary {
  return {
    runs: a.runs + b.runs,
    counts: joined(a.counts, b.counts, (a, b) => a + b),
    failed: joined(a.failed, b.failed, mergeTallies),
    reached: joined(a.reached, b.reached, mergeTallies),
    measures: joined(a.measures, b.measures, mergeDistributions),
    ...((a.coverage || b.coverage) && { coverage: mergeCoverage(a.coverage, b.coverage) }),
  };
}

const mergeTallies = (a: Tally, b: Tally): Tally => ({
  runs: a.runs + b.runs,
  hits: a.hits + b.hits,
  firstSeed: extreme(Math.min, a.firstSeed, b.firstSeed),
});
