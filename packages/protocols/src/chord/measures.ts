/** Experiments with Chord: the length of paths, and lookups under churn. */
import { crash, crashStop, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { checkedOptions, requireRanges, whole } from "@lightcone/simulation/parts";
import { randomIds } from "../shared/random-ids.ts";
import { chord } from "./chord.ts";
import { closestPreceding, nameOf, ownerOf, stableTable } from "./routing.ts";

/**
 * The mean number of nodes that a lookup asks in a stable ring, over 200 random lookups (§6.3).
 *
 * @example
 * meanHops(64);
 */
export function meanHops(nodes: number, seed = 1): number {
  requireRanges("meanHops", { nodes: [nodes, whole(1, 16_384)] });
  const bits = 20;
  const starts = randomIds(nodes, bits, seed, "nodes");
  const ids = starts.toSorted((a, b) => a - b);
  const hops = (id: number, key: number): number => {
    const next = closestPreceding(stableTable(ids, id, bits, 1), id, key);
    return next === id ? 0 : 1 + hops(next, key);
  };
  const keys = randomIds(200, bits, seed, "keys");
  return keys.reduce((sum, key, i) => sum + hops(starts[i % nodes]!, key), 0) / keys.length;
}

/**
 * The percentage of 200 lookups that fail or name the wrong owner in a ring of 20 nodes. Within 20 seconds, `replaced`
 * nodes crash at regular intervals, oldest first, and a new node joins each time. The node that asks stays up.
 *
 * @example
 * missedUnderChurn({ replaced: 10, stabilizeMs: 1_000 });
 */
export function missedUnderChurn(options: { replaced: number; stabilizeMs: number; seed?: number }): number {
  const {
    replaced,
    stabilizeMs,
    seed = 1,
  } = checkedOptions("missedUnderChurn", options, ["replaced", "stabilizeMs", "seed"]);
  requireRanges("missedUnderChurn", {
    replaced: [replaced, whole(0, 100)],
    stabilizeMs: [stabilizeMs, whole(100)],
  });
  const bits = 10;
  const others = 19;
  const gapMs = 20_000 / (replaced + 1);
  const [asker = 0, ...ids] = randomIds(1 + others + replaced, bits, seed, "nodes");
  const via = nameOf(asker);
  const times = Array.from({ length: replaced }, (_, i) => Math.round((i + 1) * gapMs));
  const joins = Object.fromEntries(times.map((atMs, i) => [nameOf(ids[others + i]!), { atMs, via }]));
  const lookups = randomIds(200, bits, seed, "keys").map((key, i) => ({
    atMs: 100 * (i + 1),
    from: via,
    key,
  }));
  const run = simulate(chord({ bits, listLength: 6, stabilizeMs, fixFingersMs: 2_000, joins, lookups }), {
    nodes: [asker, ...ids].map(nameOf),
    model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: crashStop({ f: replaced }) }),
    faults: times.map((atMs, i) => crash(nameOf(ids[i]!), { atMs })),
    until: { timeMs: 21_000 },
    seed,
  });
  const right = run.worldAt(run.metrics.events - 1).nodes[0]!.state!.found.filter(({ key, owner, atMs }) => {
    const gone = times.filter((timeMs) => timeMs <= atMs).length;
    return (
      owner ===
      ownerOf(
        [asker, ...ids.slice(gone, gone + others)].sort((a, b) => a - b),
        key,
      )
    );
  });
  return (100 * (lookups.length - right.length)) / lookups.length;
}
