/** Formulas for the cost of a transfer over h hops (see `hops.ts`). */
import { requireRanges, shareBelowOne, whole } from "@lightcone/simulation/parts";

export const lengths = whole(0, 1_000_000);

/**
 * How often links carry a packet for each one that arrives, over h links that lose packets with probability p.
 *
 * @example
 * [1, 5, 20].map((hops) => costOfHopRetries(hops, 0.1));
 */
export function costOfHopRetries(h: number, p: number): number {
  requireRanges("costOfHopRetries", { h: [h, lengths], p: [p, shareBelowOne] });
  return h / (1 - p);
}

/**
 * The same if only the ends retry: each attempt costs the links up to the loss, until one attempt arrives.
 *
 * @example
 * [1, 5, 20].map((hops) => costOfEndToEnd(hops, 0.1));
 */
export function costOfEndToEnd(h: number, p: number): number {
  requireRanges("costOfEndToEnd", { h: [h, lengths], p: [p, shareBelowOne] });
  let attempt = 0;
  let arrives = 1;
  for (let link = 0; link < h; link++) {
    attempt += arrives;
    arrives *= 1 - p;
  }
  return attempt / arrives;
}
