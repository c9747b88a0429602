import { explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashRecovery,
  durable,
  type NodeView,
  restart,
  simulate,
  sweep,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { activeChain, bitcoin, confirmationsOf, stage, type State } from "../../src/bitcoin/index.ts";
import { spentOnce } from "../../src/bitcoin/properties.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { undone } from "./chain.ts";
import { mutants } from "./mutants.ts";
import { busy, busyFaults, busyOptions, healed } from "./runs.ts";

describe("a partition heals (§5)", () => {
  const run = healed();
  const merchant = (event: number) => run.worldAt(event).nodes[1]!.state!;
  const end = merchant(run.metrics.events - 1);

  it("and a confirmed payment is undone", () => {
    expect(run.violations).toEqual([]);
    expect(end.delivered).toEqual(["A/c1-1"]);
    expect(undone(end)).toEqual(["A/c1-1"]);
    expect(activeChain(end).map(({ block }) => block.hash)).toEqual(["A1", "C1", "C2", "C3"]);
  });

  it("but the payment returns to the mempool", () => {
    expect(end.mempool.map(({ id }) => id)).toEqual(["A/c1-1"]);
  });

  it("as the README shows", () => {
    const flow = messageFlow(run, (state) => {
      if (undone(state).length > 0) return "its payment is undone";
      return state.delivered.length > 0 ? "hands over the goods" : null;
    });
    const short = flow
      .replaceAll(/block \{hash:(\w+),previous:(\w+),.*$/gm, "block $1 after $2")
      .replaceAll(/tx \{id:([^,]+),.*$/gm, "tx $1")
      .replaceAll(/^.*-x.*: getheaders.*\n/gm, "");
    expect(readme(import.meta.url)).toContain(short);
  });
});

it("a node that restarts asks its neighbors for the blocks that it has missed", () => {
  const run = simulate(bitcoin({ power: { A: 1 } }), {
    nodes: 3,
    model: systemModel({
      timing: synchronous({ deltaMs: 2_000 }),
      failures: crashRecovery({ f: 1 }),
      storage: durable({ write: { afterMs: 10 } }),
    }),
    faults: [crash("C", { atMs: 1 }), restart("C", { atMs: 3_600_000 })],
    seed: 1,
    until: { timeMs: 3_610_000 },
  });
  const [first, , last] = run.worldAt(run.metrics.events - 1).nodes.map(({ state }) => state!.tip);
  expect([last, first]).toEqual(["A10", "A10"]);
});

describe("under random faults", () => {
  it("every chain is valid, and nodes follow the most work", () => {
    const [from, count] = deep([4, 1], [1, 120]); // seed 4 reaches everything, and the random trials add many more seeds
    const protocol = bitcoin(busyOptions);
    const sometimes = {
      ...protocol.sometimes,
      "a payment is confirmed": (nodes: readonly NodeView<State>[]) =>
        nodes.some(({ state }) => state.delivered.length > 0),
      "a confirmed payment is undone": (nodes: readonly NodeView<State>[]) =>
        nodes.some(({ state }) => undone(state).length > 0),
    };
    const { failed, reached } = sweep({ ...protocol, sometimes }, busy, { from, count, vary: busyFaults });
    expect(Object.entries(failed).filter(([, { hits }]) => hits > 0)).toEqual([]);
    expect(Object.entries(reached).filter(([, { hits }]) => hits === 0)).toEqual([]);
    covered({ seeds: count });
  });
});

describe("in every order of events", () => {
  it.each([
    [{ blocks: { A: 2, B: 2 }, pays: 30 }, 58_537],
    [{ blocks: { A: 3, B: 3 } }, 92_138],
  ])("keeps all properties: %j", { tags: "deep" }, (scene, states) => {
    const { protocol, options } = stage(scene);
    const { verdict, unreached, distinct } = explore(protocol, options);
    expect({ verdict, unreached, distinct }).toEqual({
      verdict: { kind: "ok" },
      unreached: [],
      distinct: states,
    });
    covered({ states: distinct });
  });

  /** The number of steps of each shortest counterexample. */
  const lengths: Readonly<Record<string, number>> = {
    "the longest chain counts, and not the one with the most work": 12,
    "of two chains with the same work the later one counts": 6,
    "a reorganization forgets the payments that it undoes": 17,
    "a coinbase can be spent at once": 5,
    "a payer need not own the coins": 8,
    "a coin that was spent is still there": 5,
    "the difficulty stays as it is": 3,
    "a miner gets its subsidy twice": 1,
  };

  it.each(Object.entries(mutants))("is caught when %s", (name, { rules, killedBy, scene }) => {
    const { protocol, options } = stage(scene, rules);
    expect(counterexampleOf(explore(protocol, options))).toMatchObject({
      property: killedBy,
      steps: lengths[name],
    });
  });
});

it("counts the block of a payment as its first confirmation", () => {
  const run = healed();
  const counts = Array.from({ length: run.metrics.events }, (_, event) => {
    const { state } = run.worldAt(event).nodes[1]!;
    return state ? confirmationsOf(state, "A/c1-1") : 0;
  });
  expect(counts.filter((count, i) => count !== counts[i - 1])).toEqual([0, 1, 2, 0]);
});

it("detects a coin that is spent twice, if coins remain after they are spent", () => {
  const { rules } = mutants["a coin that was spent is still there"]!;
  const { violations } = simulate(bitcoin(busyOptions, rules), {
    ...busy,
    until: { timeMs: 1_800_000 },
    seed: 1,
  });
  expect(violations.map(({ property }) => property)).toContain(spentOnce);
});
