import { listNeighbors } from "./aims.ts";
import { type Picker, pickerOf, randomChoices } from "./picker.ts";

/** One occurrence of a kind of fault. A fault uses the fields that it needs. */
export type Strike = {
  readonly kind: string;
  readonly atMs: number;
  readonly forMs: number;
  /** The number of a message on its link, from 1. */
  readonly nth: number;
  /** The seed of further choices, such as the node. The strikes of one series share it. */
  readonly seed: number;
};

type Limits = {
  readonly withinMs: number;
  readonly longestMs: number;
  readonly messages: number;
  readonly longestSeries: number;
};

/** The strikes of one run. The first runs have one long fault of each kind; then series and mixtures take turns. */
export function strikesOf(kinds: readonly string[], limits: Limits, index: number, seed: number): Strike[] {
  const pick = pickerOf(randomChoices(seed));
  const single = (kind = pick.oneOf(kinds)) => pickStrike(pick, kind, limits, seed);
  const long = (kind?: string) => ({ ...single(kind), forMs: limits.longestMs });
  function series(kind?: string): Strike[] {
    const first = single(kind);
    const length = Math.min(limits.longestSeries, pick.oneOf([2, 4, 7, limits.longestSeries]));
    return repeatStrike(pick, first, length, limits);
  }

  const kind = kinds[index % kinds.length];
  const round = Math.floor(index / kinds.length);
  if (round === 0) return [long(kind)];
  if (round % 3 === 1) return series(kind);
  const mixture = round % 3 === 2 ? pick.list(1, 8, () => single()) : [...series(), single()];
  return [long(kind), ...mixture].sort((a, b) => a.atMs - b.atMs);
}

/** The strikes of a run whose series, length or times are near a number of the answer's code. */
export function aimStrikes(kind: string, limits: Limits, aim: number, seed: number): Strike[] {
  const pick = pickerOf(randomChoices(seed), aim);
  const first = pickStrike(pick, kind, limits, seed);
  if (aim < limits.longestSeries) return repeatStrike(pick, first, aim + 1, limits);
  const lengths = listNeighbors(aim, 1, limits.longestMs);
  return [{ ...first, forMs: lengths.length === 0 ? first.forMs : pick.oneOf(lengths) }];
}

const pickStrike = (pick: Picker, kind: string, limits: Limits, seed: number): Strike => ({
  kind,
  atMs: pick.integer(1, limits.withinMs),
  forMs: pick.integer(1, limits.longestMs),
  nth: pick.integer(1, limits.messages),
  seed: seed + pick.integer(1, 2 ** 30),
});

function repeatStrike(pick: Picker, first: Strike, length: number, { withinMs }: Limits): Strike[] {
  const gapMs = Math.ceil((withinMs - first.atMs) / length / pick.oneOf([1, 2, 3]));
  const forMs = pick.oneOf([first.forMs, Math.min(first.forMs, Math.ceil((gapMs + 1) / 2))]);
  const stride = pick.oneOf([1, 1, 2]);
  return Array.from({ length }, (_, place) => ({
    ...first,
    atMs: Math.min(withinMs, first.atMs + place * gapMs),
    forMs,
    nth: first.nth + place * stride,
  }));
}
