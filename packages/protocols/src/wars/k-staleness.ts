/**
 * How many versions old a read is, if writes and reads go to random quorums and versions do not spread further. It is the chance
 * that a read's R replicas miss the W replicas of each of the last k writes. Bailis et al. (2012), §3.1.
 */
import { draw, stream } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { choices } from "../quorums/availability.ts";
import { checkReplication, type Replication, type Trials } from "./wars.ts";

const versions = whole(0, 1_000_000);

/** The chance that a read returns one of the last k versions: 1 - (C(N - W, R) / C(N, R))^k. */
export function freshWithin(replication: Replication, k: number): number {
  const { n, r, w } = checkedOptions("freshWithin", replication, ["n", "r", "w"]);
  checkReplication({ n, r, w });
  requireRanges("freshWithin", { k: [k, versions] });
  const misses = (choices(n - w)[r] ?? 0) / choices(n)[r]!;
  return 1 - Array.from({ length: k }).reduce<number>((all) => all * misses, 1);
}

/** The same by simulation: the number of trials in which the read's random quorum overlaps one of the last k writes. */
export function countFreshWithin(replication: Replication, k: number, options: Trials): number {
  const { n, r, w } = checkedOptions("countFreshWithin", replication, ["n", "r", "w"]);
  const { trials, seed } = checkedOptions("countFreshWithin", options, ["trials", "seed"]);
  checkReplication({ n, r, w });
  requireRanges("countFreshWithin", { n: [n, whole(1, 32)], k: [k, versions], trials: [trials, whole(0)] });
  const chance = stream(seed, "k-staleness");
  let drawn = 0;
  let hits = 0;
  /** A random quorum as a bit mask. */
  const quorum = (size: number): number => {
    let bits = 0;
    for (let left = size, place = 0; left > 0; place++)
      if (draw(chance, drawn++) < left / (n - place)) {
        bits |= 1 << place;
        left--;
      }
    return bits;
  };
  for (let trial = 0; trial < trials; trial++) {
    const read = quorum(r);
    const writes = Array.from({ length: k }, () => quorum(w));
    if (writes.some((write) => (write & read) !== 0)) hits++;
  }
  return hits;
}
