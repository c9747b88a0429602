/**
 * The probability that a double-spender wins. It starts when it pays, and the merchant waits for z blocks. It has the
 * share q of the hash power, and the honest miners have p = 1 - q. It wins as soon as it draws level.
 */
import { draw, exp, log, pow, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, share, whole } from "@lightcone/simulation/parts";
import { type Estimate, Mean } from "../shared/estimate.ts";

/** The formulas add one term per block. */
const blocks = whole(0, 1_000_000);

export const drawLevel = (q: number, behind: number): number =>
  behind <= 0 || 2 * q >= 1 ? 1 : pow(q / (1 - q), behind);

/**
 * The distribution of the attacker's blocks when the others have found z: the probability of none, its logarithm, and
 * the ratio of the probability of `found + 1` blocks to that of `found`.
 */
type Weights = { readonly none: number; readonly logOfNone: number; next(found: number): number };

const leastNormal = 2 ** -1022;

/** One minus the probability of never drawing level, summed over the attacker's blocks when the others have found z. */
function chanceOf(q: number, z: number, last: number, { none, logOfNone, next }: Weights): number {
  let chance = 1;
  let weight = none;
  let logarithm = logOfNone;
  // After hundreds of blocks the first weight is too small for a double, although the important ones are not.
  const isTooSmall = none < leastNormal;
  for (let found = 0; found <= last; found++) {
    chance -= (isTooSmall ? exp(logarithm) : weight) * (1 - drawLevel(q, z - found));
    if (isTooSmall) logarithm += log(next(found));
    else weight *= next(found);
  }
  return chance;
}

/**
 * Nakamoto 2008, §11: assumes that the z blocks take their expected time, so the attacker's blocks are Poisson
 * distributed.
 *
 * @example
 * [1, 3, 6].map((confirmations) => nakamoto(0.1, confirmations));
 */
export function nakamoto(q: number, z: number): number {
  requireRanges("nakamoto", { q: [q, share], z: [z, blocks] });
  if (2 * q >= 1) return 1;
  const mean = (z * q) / (1 - q);
  const next = (found: number) => mean / (found + 1);
  return chanceOf(q, z, z, { none: exp(-mean), logOfNone: -mean, next });
}

/**
 * Rosenfeld 2014; Grunspan and Pérez-Marco 2018: the z blocks may take longer, which gives the attacker more time. The
 * number of its blocks when the others have found z has a negative binomial distribution.
 *
 * @example
 * [1, 3, 6].map((confirmations) => exact(0.1, confirmations));
 */
export function exact(q: number, z: number): number {
  requireRanges("exact", { q: [q, share], z: [z, blocks] });
  if (2 * q >= 1) return 1;
  const p = 1 - q;
  const next = (found: number) => (q * (found + z)) / (found + 1);
  return chanceOf(q, z, z - 1, { none: pow(p, z), logOfNone: z * log(p), next });
}

/**
 * Simulated races. A race stops once the attacker is 16 blocks behind, and counts by the probability of catching up
 * from there.
 *
 * @example
 * race(0.3, 2, { trials: 2_000, seed: 1 });
 */
export function race(q: number, z: number, options: { trials: number; seed: number }): Estimate {
  const { trials, seed } = checkedOptions("race", options, ["trials", "seed"]);
  requireRanges("race", { q: [q, share], z: [z, blocks], trials: [trials, whole(2)] });
  if (2 * q >= 1) return { value: 1, standardError: 0 }; // it always draws level in the end
  const chance = stream(seed, "double-spend");
  const won = new Mean();
  let draws = 0;
  for (let trial = 0; trial < trials; trial++) {
    let honest = 0;
    let attacker = 0;
    while (honest < z || (attacker < honest && honest - attacker < 16)) {
      if (draw(chance, draws++) < q) attacker++;
      else honest++;
    }
    won.add(drawLevel(q, honest - attacker));
  }
  return won.estimate;
}
