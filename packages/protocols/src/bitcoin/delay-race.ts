/** The cost of message delay: an attacker needs less hash power. */
import { positive, requireRanges, zeroOrMore } from "@lightcone/simulation/parts";

/**
 * The share α of the hash power above which a private chain outruns the public one forever. The public chain loses
 * blocks to forks, the private one does not. α solves α (delay + spacing / (1 - α)) = spacing.
 *
 * @example
 * [10, 60, 600].map((delay) => tightThreshold(600, delay));
 */
export function tightThreshold(spacing: number, delay: number): number {
  requireRanges("tightThreshold", { spacing: [spacing, positive], delay: [delay, zeroOrMore] });
  const ratio = delay / spacing; // the smaller root of ratio α² - (2 + ratio) α + 1 = 0
  return 2 / (2 + ratio + Math.sqrt(4 + ratio * ratio));
}
