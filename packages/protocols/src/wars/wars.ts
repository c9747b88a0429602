/**
 * WARS: how stale reads are with partial quorums, which need not overlap (R + W <= N). Bailis, Venkataraman, Franklin,
 * Hellerstein & Stoica, "Probabilistically bounded staleness for practical partial quorums", PVLDB 5(8), 2012, §4. A write goes
 * to all N replicas and is committed at the Wth acknowledgement; a read begins a time t later, goes to all replicas, and returns
 * the newest of the first R responses. Each message to or from a replica (a "leg") has its own random latency.
 * Left out, as in the paper: anti-entropy, read repair, failures, and other writes. `partial-quorums.ts` is the same model as a
 * protocol for the simulator.
 */
import { draw, Mistake, sampler, type Stream, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, share, whole } from "@lightcone/simulation/parts";
import type { Profile } from "./profiles.ts";

export type Replication = { readonly n: number; readonly r: number; readonly w: number };
export type Trials = { readonly trials: number; readonly seed: number };

/** The latencies of many trials, in whole microseconds. Index k n + i is replica i in trial k. */
export type Legs = {
  readonly n: number;
  readonly W: Float64Array;
  readonly A: Float64Array;
  readonly R: Float64Array;
  readonly S: Float64Array;
};

/**
 * Draws the latencies. They do not depend on R and W, so different values of R and W can be compared with the same
 * draws.
 *
 * @example
 * const _legs = drawLegs(profiles["lnkd-disk"], 3, { trials: 2_000, seed: 1 });
 * [1, 2, 3].map((r) => freshAfter(outcomesOf(_legs, { r, w: 1 }), 0));
 */
export function drawLegs(profile: Profile, n: number, options: Trials): Legs {
  checkedOptions("drawLegs", profile, ["W", "A", "R", "S", "awayMs"]);
  const { trials, seed } = checkedOptions("drawLegs", options, ["trials", "seed"]);
  requireRanges("drawLegs", { n: [n, whole(1, 1_000)], trials: [trials, whole(1, 100_000_000)] });
  const { writesAt, readsAt } = sites(seed);
  const away = Math.round(profile.awayMs * 1000);
  const leg = (name: "W" | "A" | "R" | "S"): Float64Array => {
    const sample = sampler(profile[name]);
    const first = stream(seed, "wars", name);
    const second = stream(seed, "wars", name, "part");
    const site = name === "W" || name === "A" ? writesAt : readsAt;
    const legs = new Float64Array(trials * n);
    for (let place = 0; place < legs.length; place++) {
      const micros = sample(draw(first, place), draw(second, place));
      legs[place] = away === 0 || isAt(site, place, n) ? micros : micros + away;
    }
    return legs;
  };
  return { n, W: leg("W"), A: leg("A"), R: leg("R"), S: leg("S") };
}

/** Each trial draws the sites of the write and of the read independently. */
const sites = (seed: number) => ({
  writesAt: stream(seed, "wars", "site of the write"),
  readsAt: stream(seed, "wars", "site of the read"),
});

const isAt = (site: Stream, place: number, n: number): boolean =>
  Math.floor(n * draw(site, Math.floor(place / n))) === place % n;

/** The results of many trials, in microseconds. Each list is sorted. */
export type Outcomes = {
  /** The latencies of the writes, until the commit. */
  readonly writes: Float64Array;
  /** The latencies of the reads. */
  readonly reads: Float64Array;
  /** How long after the commit a read would still miss the write; negative if it never would. */
  readonly staleness: Float64Array;
};

/**
 * Computes the results from the latencies. Throws a `Mistake` if R or W is not between 1 and N.
 *
 * @example
 * const _legs = drawLegs(profiles["lnkd-disk"], 3, { trials: 2_000, seed: 1 });
 * const { reads, writes } = outcomesOf(_legs, { r: 1, w: 3 });
 * ({ readMs: quantileMs(reads, 0.5), writeMs: quantileMs(writes, 0.5) });
 */
export function outcomesOf(legs: Legs, quorums: Omit<Replication, "n"> & { readonly n?: number }): Outcomes {
  const { n = legs.n, r, w } = checkedOptions("outcomesOf", quorums, ["n", "r", "w"]);
  if (n !== legs.n)
    throw new Mistake(
      `outcomesOf got n: ${n}, but the legs are for ${legs.n} replicas. Omit n, or draw other legs.`,
    );
  checkReplication({ n, r, w });
  const trials = legs.W.length / n;
  const [writes, reads, staleness] = [0, 1, 2].map(() => new Float64Array(trials)) as [
    Float64Array,
    Float64Array,
    Float64Array,
  ];
  const acknowledged = new Float64Array(n);
  const responded = new Float64Array(n);
  for (let trial = 0; trial < trials; trial++) {
    const first = trial * n;
    for (let i = 0; i < n; i++) {
      acknowledged[i] = legs.W[first + i]! + legs.A[first + i]!;
      responded[i] = legs.R[first + i]! + legs.S[first + i]!;
    }
    writes[trial] = smallest(acknowledged, w);
    reads[trial] = smallest(responded, r);
    staleness[trial] = stalenessOf(legs, first, responded, r) - writes[trial]!;
  }
  return { writes: writes.sort(), reads: reads.sort(), staleness: staleness.sort() };
}

/** The latest time after the start of the write at which a read could begin and still miss it at all of its R responders. */
function stalenessOf({ n, W, R }: Legs, first: number, responded: Float64Array, r: number): number {
  let until = Infinity;
  for (let i = 0; i < n; i++)
    if (rankOf(responded, i) < r) until = Math.min(until, W[first + i]! - R[first + i]!);
  return until;
}

/** How many values are smaller than the one at index i. Of equal values, those at lower indices count as smaller. */
function rankOf(values: Float64Array, i: number): number {
  const own = values[i]!;
  let rank = 0;
  for (let j = 0; j < values.length; j++) if (values[j]! < own || (j < i && values[j] === own)) rank++;
  return rank;
}

/** The kth smallest value, starting at 1. The lists are too short for a faster algorithm to pay off. */
function smallest(values: Float64Array, k: number): number {
  for (let i = 0; i < values.length; i++) if (rankOf(values, i) === k - 1) return values[i]!;
  return NaN;
}

export function checkReplication({ n, r, w }: Replication): void {
  if (!Number.isInteger(n) || n < 1 || n > 1_000)
    throw new Mistake(`N is ${n}: give a whole number of replicas, from 1 to 1,000.`);
  for (const [name, count] of [
    ["R", r],
    ["W", w],
  ] as const)
    if (!Number.isInteger(count) || count < 1 || count > n)
      throw new Mistake(`${name} is ${count}: with ${n} replicas, choose 1 to ${n}.`);
}

/**
 * The chance that a read which begins `afterMs` after the commit sees the write.
 *
 * @example
 * const _legs = drawLegs(profiles["lnkd-disk"], 3, { trials: 2_000, seed: 1 });
 * [0, 10, 50].map((afterMs) => freshAfter(outcomesOf(_legs, { r: 1, w: 1 }), afterMs));
 */
export function freshAfter({ staleness }: Outcomes, afterMs: number): number {
  if (staleness.length === 0) throw new Mistake("freshAfter has no outcomes: draw at least one trial.");
  if (Number.isNaN(afterMs)) throw new Mistake("freshAfter was called with afterMs = NaN: give a number.");
  let low = 0;
  let high = staleness.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (staleness[middle]! <= afterMs * 1000) low = middle + 1;
    else high = middle;
  }
  return low / staleness.length;
}

/** How many milliseconds after the commit a read sees the write with this probability; 0 if it does so at once. */
export const visibleAfterMs = ({ staleness }: Outcomes, share: number): number =>
  Math.max(0, quantileMs(staleness, share));

/**
 * The quantile of sorted samples in microseconds, converted to milliseconds.
 *
 * @example
 * const _legs = drawLegs(profiles["lnkd-disk"], 3, { trials: 2_000, seed: 1 });
 * quantileMs(outcomesOf(_legs, { r: 2, w: 2 }).writes, 0.99);
 */
export function quantileMs(sorted: Float64Array, part: number): number {
  if (sorted.length === 0) throw new Mistake("quantileMs has no samples: give at least one.");
  requireRanges("quantileMs", { share: [part, share] });
  return sorted[Math.max(0, Math.ceil(part * sorted.length) - 1)]! / 1000;
}
