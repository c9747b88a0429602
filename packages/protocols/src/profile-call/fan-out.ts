/**
 * Fan-out: an answer needs many leaves, so the slowest leaf decides (Dean & Barroso, "The tail at scale", CACM 56(2),
 * 2013). Here, leaf latencies are bimodal: most leaves are fast, and a few are stragglers. Both are exponential, so
 * there are formulas for all results.
 */
import { exp, Mistake, pow } from "@lightcone/simulation";
import {
  checkedOptions,
  positive,
  requireRanges,
  share,
  shareBelowOne,
  whole,
  zeroOrMore,
} from "@lightcone/simulation/parts";

export type Leaf = {
  readonly fastMs: number;
  /** The mean latency of stragglers, and their share of all leaves. */
  readonly straggleMs: number;
  readonly stragglers: number;
};

/** If a leaf has not answered after this time, asks a second replica, and takes the first answer. */
export type Hedge = { readonly afterMs: number } | null;

/** The probability that at least one leaf is slow, if each is slow with probability `slow`. */
export function anySlow(slow: number, leaves: number): number {
  requireRanges("anySlow", { slow: [slow, share], leaves: [leaves, whole(0)] });
  return 1 - pow(1 - slow, leaves);
}

export function requireLeaf(where: string, leaf: Leaf, hedge: Hedge): void {
  const { fastMs, straggleMs, stragglers } = checkedOptions(where, leaf, [
    "fastMs",
    "straggleMs",
    "stragglers",
  ]);
  if (hedge) checkedOptions(`The hedge of ${where}`, hedge, ["afterMs"]);
  requireRanges(where, {
    fastMs: [fastMs, positive],
    straggleMs: [straggleMs, positive],
    stragglers: [stragglers, share],
    "hedge.afterMs": [hedge?.afterMs ?? 0, zeroOrMore],
  });
}

/**
 * The share of leaves that take longer than `ms`.
 *
 * @example
 * leafBeyond({ fastMs: 10, straggleMs: 1_000, stragglers: 0.01 }, 100);
 */
export function leafBeyond(leaf: Leaf, ms: number): number {
  requireLeaf("leafBeyond", leaf, null);
  requireRanges("leafBeyond", { ms: [ms, zeroOrMore] });
  return beyond(leaf, ms);
}

const beyond = ({ fastMs, straggleMs, stragglers }: Leaf, ms: number): number =>
  (1 - stragglers) * exp(-ms / fastMs) + stragglers * exp(-ms / straggleMs);

/** The same with hedged requests. */
export function hedgedBeyond(leaf: Leaf, hedge: Hedge, ms: number): number {
  requireLeaf("hedgedBeyond", leaf, hedge);
  requireRanges("hedgedBeyond", { ms: [ms, zeroOrMore] });
  return beyond(leaf, ms) * (hedge === null || ms <= hedge.afterMs ? 1 : beyond(leaf, ms - hedge.afterMs));
}

const longestMs = 1_000_000;

/**
 * The quantile of the answer's latency: the share `wanted` of answers is complete within this time.
 *
 * @example
 * const leaf = { fastMs: 10, straggleMs: 1_000, stragglers: 0.01 };
 * [null, { afterMs: 30 }].map((hedge) => fanOutQuantileMs(leaf, hedge, 100, 0.99));
 */
export function fanOutQuantileMs(leaf: Leaf, hedge: Hedge, leaves: number, wanted: number): number {
  requireRanges("fanOutQuantileMs", { leaves: [leaves, whole(1)], share: [wanted, shareBelowOne] });
  let low = 0;
  let high = longestMs;
  for (let step = 0; step < 60; step++) {
    const middle = (low + high) / 2;
    if (1 - anySlow(hedgedBeyond(leaf, hedge, middle), leaves) < wanted) low = middle;
    else high = middle;
  }
  if (high === longestMs)
    throw new Mistake(
      "fanOutQuantileMs finds no time up to 1,000,000 ms: give a smaller share, or faster leaves.",
    );
  return high;
}
