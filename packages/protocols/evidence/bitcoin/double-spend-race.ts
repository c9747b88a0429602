/** How long a merchant must wait for a double-spender to lose — Nakamoto, 2008, §11. */
import { Mistake } from "@lightcone/simulation";
import { requireRanges, share, zeroOrMore } from "@lightcone/simulation/parts";
import { drawLevel } from "../../src/bitcoin/double-spend-race.ts";

/** The probability of ever catching up from `behind` blocks: a gambler's ruin (Nakamoto 2008, §11). */
export function catchUp(q: number, behind: number): number {
  requireRanges("catchUp", { q: [q, share], behind: [Math.max(0, behind), zeroOrMore] });
  return drawLevel(q, behind);
}

/** Each further block takes longer to compute than the one before. */
const mostToWait = 5_000;

/** The smallest number of blocks to wait for until the probability is below `risk`. */
export function blocksToWait(chance: (q: number, z: number) => number, q: number, risk: number): number {
  requireRanges("blocksToWait", { q: [q, share], risk: [risk, share] });
  if (2 * q >= 1) return Infinity;
  let z = 0;
  while (chance(q, z) >= risk)
    if (z++ === mostToWait)
      throw new Mistake(
        `After 5,000 blocks the chance is still not below ${risk}: give blocksToWait a greater risk, or a smaller q than ${q}.`,
      );
  return z;
}
