/**
 * The residue of rumor mongering with feedback and a coin, from its differential equation (Demers et al., PODC 1987,
 * §1.4): ds/dt = -s i and di/dt = s i - (1 - s) i / k give s = exp(-(k + 1)(1 - s)). For k = 1, it is the share of
 * people who never hear a rumor in Daley & Kendall, "Epidemics and rumours", Nature 204, 1964.
 */
import { exp, log } from "@lightcone/simulation";
import { requireRanges, whole, zeroOrMore } from "@lightcone/simulation/parts";

/** Finds the root below 1 by bisection. */
export function residueByEquation(k: number): number {
  requireRanges("residueByEquation", { k: [k, zeroOrMore] });
  // f(s) = s - exp(-(k + 1)(1 - s)) is negative at 0, positive between the root and 1, and 0 at 1.
  let low = 0;
  let high = 1 / (k + 1);
  for (let halvings = 0; halvings < 60; halvings++) {
    const middle = (low + high) / 2;
    if (middle < exp(-(k + 1) * (1 - middle))) low = middle;
    else high = middle;
  }
  return (low + high) / 2;
}

/** The number of cycles until a push epidemic has reached n sites, up to a constant: log2 n + ln n (Pittel 1987). */
export function pushCycles(sites: number): number {
  requireRanges("pushCycles", { sites: [sites, whole(1, Number.MAX_SAFE_INTEGER)] });
  return log(sites) / log(2) + log(sites);
}
