/**
 * The time until the first member notices a crash in SWIM, in protocol periods (Das, Gupta & Motivala, DSN 2002, §3.1).
 * In each period, every running member pings a random other one. With probability (1 - 1 / (n - 1))^(n - 1), which
 * tends to 1 / e, no member pings the crashed one.
 */
import { draw, exp, pow, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { type Estimate, Mean } from "../../src/shared/estimate.ts";

/** One member crashes, and at least one other must be there to ping it. */
const sizes = whole(2, 1_000_000);

/** The mean number of periods until the crashed member is pinged, including that period. */
export function periodsToDetection(nodes: number): number {
  requireRanges("periodsToDetection", { nodes: [nodes, sizes] });
  return 1 / (1 - pow(1 - 1 / (nodes - 1), nodes - 1));
}

/** The limit for large groups: e / (e - 1). */
export const periodsToDetectionInLargeGroups = exp(1) / (exp(1) - 1);

/** The same mean, estimated by simulating `crashes` crashes. */
export function estimatePeriods(nodes: number, options: { crashes: number; seed: number }): Estimate {
  const { crashes, seed } = checkedOptions("estimatePeriods", options, ["crashes", "seed"]);
  requireRanges("estimatePeriods", { nodes: [nodes, sizes], crashes: [crashes, whole(2)] });
  const periods = new Mean();
  for (let crash = 0; crash < crashes; crash++) periods.add(periodsUntilPinged(nodes, `${seed} ${crash}`));
  return periods.estimate;
}

function periodsUntilPinged(nodes: number, name: string): number {
  const targets = stream(0, "SWIM", name);
  for (let period = 1, index = 0; ; period++) {
    let isPinged = false;
    // Each running member picks one of the n - 1 others; index 0 is the crashed member for all of them.
    for (let node = 1; node < nodes; node++)
      if (Math.floor(draw(targets, index++) * (nodes - 1)) === 0) isPinged = true;
    if (isPinged) return period;
  }
}
