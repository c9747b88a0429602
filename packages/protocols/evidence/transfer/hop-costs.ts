/** The formula for undetected damage in a transfer over h hops. */
import { requireRanges, share } from "@lightcone/simulation/parts";
import { lengths } from "../../src/transfer/hop-costs.ts";

/** The share of packets with undetected damage if only links check, and each node damages packets with probability c. */
export function damagedWithoutEnds(h: number, c: number): number {
  requireRanges("damagedWithoutEnds", { h: [h, lengths], c: [c, share] });
  let unharmed = 1;
  for (let node = 0; node < h; node++) unharmed *= 1 - c;
  return 1 - unharmed;
}
