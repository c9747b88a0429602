import type { Distribution } from "@lightcone/simulation";
import { middleOfBin } from "@lightcone/simulation/parts";

/** The number of samples between two values, and their share of all samples. */
export type Bar = {
  readonly from: number;
  readonly to: number;
  readonly count: number;
  readonly share: number;
};

/** The maximum number of bars. There are never more bars than possible values. */
const MOST_BARS = 40;

/**
 * If the greatest sample is this many times the median, the scale is logarithmic. A linear one would show only a spike.
 */
const LOGARITHMIC_RATIO = 30;

/**
 * A distribution as bars of equal width on a linear scale or, if the values are widely spread, on a logarithmic one.
 */
export function barsOf({ min, max, count, bins }: Distribution): {
  readonly bars: readonly Bar[];
  readonly isLogarithmic: boolean;
} {
  if (min === null || max === null) return { bars: [], isLogarithmic: false };
  const isLogarithmic = min > 0 && max > LOGARITHMIC_RATIO * medianOf(bins, count);
  const scale = isLogarithmic ? Math.log : (value: number) => value;
  const back = isLogarithmic ? Math.exp : (value: number) => value;
  // If there are few enough integers, each gets its own bar, which extends half a unit to both sides.
  const [first, last] = isLogarithmic ? [min, max + 0.5] : [min - 0.5, max + 0.5];
  const amount = isLogarithmic ? MOST_BARS : Math.min(MOST_BARS, max - min + 1);
  const width = (scale(last) - scale(first)) / amount;
  const counts = new Array<number>(amount).fill(0);
  for (const [bin, inBin] of bins) {
    const value = Math.min(Math.max(middleOfBin(bin), min), max);
    const place = Math.min(Math.floor((scale(value) - scale(first)) / width), amount - 1);
    counts[Math.max(place, 0)]! += inBin;
  }
  const bars = counts.map((inBar, place) => ({
    from: back(scale(first) + place * width),
    to: back(scale(first) + (place + 1) * width),
    count: inBar,
    share: inBar / count,
  }));
  return { bars, isLogarithmic };
}

function medianOf(bins: Distribution["bins"], count: number): number {
  let below = 0;
  const [bin] = bins.find(([, inBin]) => (below += inBin) >= count / 2) ?? [0];
  return Math.max(1, middleOfBin(bin));
}
