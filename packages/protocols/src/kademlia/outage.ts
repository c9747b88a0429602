import { crash, crashStop, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { randomIds } from "../shared/random-ids.ts";
import { binary, closest, kademlia } from "./kademlia.ts";

/**
 * The percentage of 50 values that lookups find right after `down` of 100 random nodes have crashed.
 *
 * @example
 * foundAfterOutage({ k: 4, down: 60 });
 */
export function foundAfterOutage(options: { k: number; down: number; seed?: number }): number {
  const { k, down, seed = 1 } = checkedOptions("foundAfterOutage", options, ["k", "down", "seed"]);
  requireRanges("foundAfterOutage", { down: [down, whole(0, 99)] });
  const bits = 12;
  const nameOf = (id: number) => `N${binary(id, bits)}`;
  const ids = randomIds(100, bits, seed, "nodes");
  const keys = randomIds(50, bits, seed, "keys");
  // Buckets are filled in the cluster's order, so the crashes must not follow that order.
  const shuffled = randomIds(128, 7, seed + 1, "keys")
    .filter((place) => place < ids.length)
    .map((place) => nameOf(ids[place]!));
  const survivors = shuffled.slice(down);
  const holders = Object.fromEntries(keys.map((key) => [key, closest(ids, key, k).map(nameOf)]));
  const lookups = keys.map((key, i) => ({ atMs: 10, from: survivors[i % survivors.length]!, key }));
  const run = simulate(kademlia({ bits, k, holders, lookups }), {
    nodes: ids.map(nameOf),
    model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: crashStop({ f: down }) }),
    faults: shuffled.slice(0, down).map((node) => crash(node, { atMs: 1 })),
    seed,
  });
  const found = run.worldAt(run.metrics.events - 1).nodes.flatMap(({ state }) => state?.found ?? []);
  return (100 * found.length) / keys.length;
}
