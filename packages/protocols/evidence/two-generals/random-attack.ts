/** Everything that the channel can do to RandomAttack. */
import { requireRanges, whole } from "@lightcone/simulation/parts";
import type { Deliveries } from "../../src/two-generals/random-attack.ts";

/** All 4^r patterns of lost letters in r rounds. */
export function allDeliveries(rounds: number): Deliveries[] {
  requireRanges("allDeliveries", { rounds: [rounds, whole(0, 10)] });
  const bits = (pattern: number) =>
    Array.from({ length: rounds }, (_, round) => {
      const both = (pattern >> (2 * round)) & 3;
      return [(both & 1) === 1, (both & 2) === 2] as const;
    });
  return Array.from({ length: 4 ** rounds }, (_, pattern) => bits(pattern));
}
