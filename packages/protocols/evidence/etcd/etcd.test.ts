import { checkLinearizability } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  closedLoop,
  crash,
  crashRecovery,
  durable,
  links,
  type NodeView,
  partiallySynchronous,
  partition,
  randomFaults,
  simulate,
  type SimulateOptions,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { etcd, standardRules, type Operation, type Rules, type Server } from "../../src/etcd/index.ts";
import { leaseLasted, missedNothing } from "./clients-saw.ts";
import { mutants } from "./mutants.ts";
import { leasesLast, linearizable, watchesMissNothing } from "./properties.ts";
import { specification } from "./specification.ts";
import { requests } from "./trials.ts";
import { watchers } from "./watcher.ts";

const nodes = ["A", "B", "C"];
const model = systemModel({
  timing: partiallySynchronous({ gstMs: 10_000, deltaMs: 20 }),
  failures: crashRecovery({ f: 1 }),
  links: links({ loss: 0.05, duplication: 0.05 }),
  storage: durable({ write: { betweenMs: [0.1, 3] } }),
});
const faultsOf = (seed: number) => randomFaults({ nodes, model, seed, count: 15, withinMs: 10_000 });

const run = (seed: number, rules: Rules, options: Partial<SimulateOptions>) =>
  simulate(etcd({}, rules), { nodes, model, seed, trace: false, until: { timeMs: 18_000 }, ...options });

const asked = requests([() => ({ f: "grant", ttlMs: 1_000 }), () => ({ f: "keep alive", lease: 1 })]);
const everything = closedLoop({
  clients: 3,
  operations: 10,
  think: { betweenMs: [0, 1_000] },
  timeoutMs: 700,
  retries: 20,
  mix: asked.map((make, i) => ({
    operation: (n: number, client: string) => make(`${client} ${n}`, n),
    weight: i === asked.length - 1 ? 4 : 1,
  })),
});

const ttlMs = 4_500;
const keepingAlive = closedLoop({
  clients: 1,
  operations: 25,
  think: { betweenMs: [200, 400] },
  timeoutMs: 400,
  retries: 20,
  mix: [{ operation: (n: number) => (n === 1 ? { f: "grant", ttlMs } : { f: "keep alive", lease: 1 }) }],
});
const currentLeader = (nodes: readonly NodeView<Server>[]) =>
  nodes.find(({ up, state }) => up && state.leading)?.id ?? null;
const leaderCrashes = [crash(currentLeader as never, { atMs: 4_000 })];

/**
 * The properties that are violated in runs with seeds 1 to `count`: those of servers, and those of the clients'
 * history. The search stops at the first seed that violates the `wanted` one.
 */
function violatedIn(count: number, rules: Rules = standardRules, wanted?: string): ReadonlySet<string> {
  const broken = new Set<string>();
  let seed = 0;
  while (seed < count && !(wanted && broken.has(wanted))) {
    seed++;
    const asked = run(seed, rules, { workload: everything, faults: faultsOf(seed) });
    if (checkLinearizability(specification, asked.history).kind !== "ok") broken.add(linearizable);
    const watching = run(seed, rules, {
      workload: watchers({ clients: 2, writes: 12 }),
      faults: faultsOf(seed),
    });
    if (!missedNothing(watching.history)) broken.add(watchesMissNothing);
    const kept = run(seed, rules, {
      workload: keepingAlive,
      faults: leaderCrashes,
      until: { timeMs: 10_000 },
    });
    if (!leaseLasted(kept.history, ttlMs)) broken.add(leasesLast);
    for (const { violations } of [asked, watching, kept])
      for (const { property } of violations) broken.add(property);
  }
  covered({ seeds: 3 * seed });
  return broken;
}

describe("etcd under random faults", () => {
  it("is linearizable, its watches report every change, its leases last, and every property holds", () => {
    expect([...violatedIn(deep(2, 150))]).toEqual([]);
  });

  it.each(Object.entries(mutants))("catches the mutant: %s", (_, { rules, killedBy }) => {
    expect([...violatedIn(6, rules, killedBy)]).toContain(killedBy);
  });
});

/** The histories of a writer and a reader, whose server is partitioned from the others for a second. */
const readsOf = (get: Operation) => {
  const workload = closedLoop({
    clients: 2,
    operations: 60,
    think: { afterMs: 50 },
    timeoutMs: 400,
    retries: 20,
    mix: [
      {
        operation: (value: number, client: string) => (client === "c1" ? get : { f: "put", key: "x", value }),
      },
    ],
  });
  const faults = [partition({ isolate: "A" }, { atMs: 3_000, forMs: 1_000 })];
  return [1, 2, 3, 4].map(
    (seed) => run(seed, standardRules, { workload, faults, until: { timeMs: 6_000 } }).history,
  );
};

it("serializable reads may be stale, other reads may not", () => {
  const kinds = (get: Operation) =>
    new Set(readsOf(get).map((history) => checkLinearizability(specification, history).kind));
  expect(kinds({ f: "get", key: "x", serializable: true })).toContain("illegal");
  expect([...kinds({ f: "get", key: "x" })]).toEqual(["ok"]);
});
