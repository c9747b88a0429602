import { Mistake } from "../values/mistake.ts";
import { binOf, middleOfBin } from "./bins.ts";

/** The number of samples in each bin (`binOf`), in ascending order. */
export type Bins = readonly (readonly [bin: number, count: number])[];

/** A summary of integer samples: exact moments, and a histogram that gives quantiles to within 0.8 %. */
export type Distribution = {
  readonly count: number;
  /** Null if there are no samples. */
  readonly min: number | null;
  readonly max: number | null;
  readonly sum: bigint;
  readonly sumOfSquares: bigint;
  readonly bins: Bins;
};

/** Throws a `Mistake` if a sample is not an integer. `what` names the measure. */
export function distributionOf(samples: readonly number[], what: string): Distribution {
  const counts = new Map<number, number>();
  let min: number | null = null;
  let max: number | null = null;
  let sum = 0n;
  let sumOfSquares = 0n;
  for (const sample of samples) {
    if (!Number.isSafeInteger(sample))
      throw new Mistake(
        `The measure "${what}" has the sample ${String(sample)}: give integers, and times in microseconds.`,
      );
    const bin = binOf(sample);
    counts.set(bin, (counts.get(bin) ?? 0) + 1);
    if (min === null || sample < min) min = sample;
    if (max === null || sample > max) max = sample;
    sum += BigInt(sample);
    sumOfSquares += BigInt(sample) ** 2n;
  }
  const bins = [...counts].sort(([a], [b]) => a - b);
  return { count: samples.length, min, max, sum, sumOfSquares, bins };
}

/** The distribution of the samples of both. */
export function mergeDistributions(a: Distribution, b: Distribution): Distribution {
  return {
    count: a.count + b.count,
    min: extreme(Math.min, a.min, b.min),
    max: extreme(Math.max, a.max, b.max),
    sum: a.sum + b.sum,
    sumOfSquares: a.sumOfSquares + b.sumOfSquares,
    bins: mergeBins(a.bins, b.bins),
  };
}

/** Applies `choose` to two numbers, either of which may be missing. */
export const extreme = (
  choose: (a: number, b: number) => number,
  a: number | null,
  b: number | null,
): number | null => (a === null ? b : b === null ? a : choose(a, b));

/**
 * Inserts the shorter list into a copy of the longer one. In a sweep, one run has few bins and all earlier ones have
 * many.
 */
function mergeBins(a: Bins, b: Bins): Bins {
  const [few, many] = a.length < b.length ? [a, b] : [b, a];
  const merged = many.slice();
  for (const [bin, count] of few) {
    const place = indexOfBin(bin, merged);
    const there = merged[place];
    if (there?.[0] === bin) merged[place] = [bin, there[1] + count];
    else merged.splice(place, 0, [bin, count]);
  }
  return merged;
}

/** The index of the first bin that is not below this one, by binary search. */
function indexOfBin(bin: number, bins: Bins): number {
  let low = 0;
  let high = bins.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (bins[middle]![0] < bin) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Null if there are no samples. */
export const mean = ({ sum, count }: Distribution): number | null =>
  count === 0 ? null : Number(sum) / count;

/** The estimated standard deviation of the population (divisor n - 1); null for fewer than two samples. */
export function standardDeviation({ count, sum, sumOfSquares }: Distribution): number | null {
  if (count < 2) return null;
  const n = BigInt(count);
  // The numbers are exact up to here. In floating point, this formula would lose all its digits if the mean is large.
  return Math.sqrt(Number(n * sumOfSquares - sum * sum) / Number(n * (n - 1n)));
}

/**
 * The smallest sample that is at least as large as a share `p` of the samples, to within 0.8 %. The smallest and the
 * largest sample are exact. Null if there are no samples.
 */
export function quantile(distribution: Distribution, p: number): number | null {
  if (!(p >= 0 && p <= 1)) throw new Mistake(`quantile(${p}): give a share from 0 to 1, such as 0.99.`);
  if (distribution.count === 0) return null;
  // Without the last bits of the product, which rounding may have raised above an integer: 0.07 * 100 is above 7.
  const rank = Math.ceil(p * distribution.count * (1 - 2 ** -50));
  return orderStatistic(distribution, Math.max(1, rank));
}

/** The sample with this rank (1 for the smallest), to within 0.8 %. The rank must exist. */
export function orderStatistic({ count, min, max, bins }: Distribution, rank: number): number {
  if (rank === 1) return min!;
  if (rank === count) return max!;
  let below = 0;
  const [bin] = bins.find(([, inBin]) => (below += inBin) >= rank)!;
  return Math.max(min!, Math.min(max!, middleOfBin(bin)));
}
