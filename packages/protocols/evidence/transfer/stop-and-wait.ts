/** The formula for the cost of stop-and-wait. */
import { requireRanges, shareBelowOne } from "@lightcone/simulation/parts";

/** How often an item is sent on average if packets are lost with probability p and acknowledgements with q. */
export function transmissionsPerItem(p: number, q: number): number {
  requireRanges("transmissionsPerItem", { p: [p, shareBelowOne], q: [q, shareBelowOne] });
  return 1 / ((1 - p) * (1 - q));
}
