import { covered } from "@lightcone/config/covered";
import {
  adjacency,
  asynchronous,
  byzantine,
  constant,
  links,
  type NodeId,
  perfectClocks,
  simulate,
  systemModel,
  type Topology,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import {
  activeChain,
  bitcoin,
  commonPrefix,
  confirmationsOf,
  doubleSpender,
  selfishMiner,
  type State,
  withholdingMiner,
} from "../../src/bitcoin/index.ts";
import { Mean } from "../../src/shared/estimate.ts";
import { undone } from "./chain.ts";
import { quality } from "./measures.ts";
import { selfishRevenue } from "./selfish-race.ts";

const spacingMs = 600_000;
const honest = ["A", "B", "C", "D", "E", "F"];
const nodes = ["M", ...honest];
const power = { M: 0.4, A: 0.1, B: 0.1, C: 0.1, D: 0.1, E: 0.1, F: 0.1 };

const modelOf = ({ latencyMs = 1_000, topology }: { latencyMs?: number; topology?: Topology } = {}) =>
  systemModel({
    timing: asynchronous(),
    clocks: perfectClocks,
    failures: byzantine({ f: 1 }),
    links: links({ latency: constant({ ms: latencyMs }) }),
    ...(topology ? { topology } : {}),
  });

/** The final states of the honest nodes. */
function play(
  seed: number,
  blocks: number,
  { model = modelOf(), ...rest }: { model?: ReturnType<typeof modelOf>; byzantine?: Record<NodeId, unknown> },
): readonly State[] {
  const run = simulate(bitcoin({ power }), {
    nodes,
    model,
    seed,
    until: { timeMs: blocks * spacingMs },
    ...rest,
  });
  expect(run.violations).toEqual([]);
  return run.worldAt(run.metrics.events - 1).nodes.flatMap(({ id, state }) => (id === "M" ? [] : [state!]));
}

function meanOf(values: readonly number[]) {
  const mean = new Mean();
  for (const value of values) mean.add(value);
  return mean.estimate;
}

describe("a double-spender (§11)", () => {
  it(
    "with a third of the hash power often reverses a payment that had two confirmations",
    { tags: "deep" },
    () => {
      const options = { power: { M: 0.35, A: 0.25, B: 0.2, C: 0.2 }, maturity: 2, confirmations: 2 };
      const attacker = doubleSpender({ merchant: "B", amount: 50, giveUpBehind: 5 }, options);
      const ends = Array.from({ length: 20 }, (_, i) => {
        const run = simulate(bitcoin(options), {
          nodes: ["M", "A", "B", "C"],
          model: modelOf(),
          byzantine: { M: attacker },
          seed: i + 1,
          until: { timeMs: 40 * spacingMs },
        });
        expect(run.violations).toEqual([]); // every chain is valid: only the merchant was wrong
        return run.worldAt(run.metrics.events - 1).nodes[2]!.state!;
      });
      const robbed = ends.filter((state) => undone(state).includes("M/paid"));
      expect(robbed.length).toBeGreaterThan(4);
      expect(robbed.length).toBeLessThan(16);
      for (const state of robbed) {
        expect(confirmationsOf(state, "M/again")).toBeGreaterThan(0);
        expect(state.mempool).toEqual([]); // the payment can never return
      }
    },
  );
});

describe("a selfish miner (Eyal and Sirer 2014)", () => {
  /** All nodes are connected to M. The others form a ring, so they hear of M's block first. */
  const ring = adjacency(
    Object.fromEntries([
      ["M", honest],
      ...honest.map((node, i) => [node, ["M", honest[(i + 1) % 6]!, honest[(i + 5) % 6]!]]),
    ]) as Readonly<Record<NodeId, readonly NodeId[]>>,
  );

  /** How often an honest miner continued M's block when it competed with another one. */
  function gammaOf(states: readonly State[]) {
    const [{ blocks }] = states as [State];
    const all = Object.values(blocks);
    const isOfM = (hash: string) => hash.startsWith("M");
    const after = all.filter(({ block, height }) => {
      const rivals = all.filter((one) => one.height === height - 1).map((one) => isOfM(one.block.hash));
      return !isOfM(block.hash) && rivals.includes(true) && rivals.includes(false);
    });
    return { followed: after.filter(({ block }) => isOfM(block.previous)).length, races: after.length };
  }

  it(
    "gains no followers if blocks reach all nodes at the same time, and many if it is in the center of the network",
    { tags: "deep" },
    () => {
      const attack = { byzantine: { M: selfishMiner({ power }) } };
      const sum = (topology?: Topology) => {
        const all = [1, 2, 3].map((seed) =>
          gammaOf(play(seed, 60, { ...attack, model: modelOf(topology ? { topology } : {}) })),
        );
        const followed = all.reduce((total, one) => total + one.followed, 0);
        return followed / all.reduce((total, one) => total + one.races, 0);
      };
      expect(sum()).toBeLessThan(0.1);
      expect(sum(ring)).toBeGreaterThan(0.4);
    },
  );

  it("earns about as much in the protocol as the formula predicts", { tags: "deep" }, () => {
    const count = 12;
    const blocks = 300; // in a short chain the miner loses the blocks that are still secret
    const shares = Array.from({ length: count }, (_, i) =>
      quality(play(i + 1, blocks, { byzantine: { M: selfishMiner({ power }) } })[0]!, "M"),
    );
    const { value, standardError } = meanOf(shares);
    expect(Math.abs(value - selfishRevenue(0.4, 0)) / standardError).toBeLessThan(4);
    covered({ seeds: count });
  });
});

describe("measured, not asserted (Garay, Kiayias and Leonardos 2015)", () => {
  it("chain growth: a miner that withholds its blocks takes its hash power out of the chain", () => {
    const [all] = play(1, 70, {});
    const [without] = play(1, 70, { byzantine: { M: withholdingMiner({ power }) } });
    expect(quality(all!, "M")).toBeGreaterThan(0.25);
    expect(quality(without!, "M")).toBe(0);
    expect(activeChain(without!).length / activeChain(all!).length).toBeLessThan(0.75);
  });

  it("common prefix: with slower messages chains differ more, and more blocks are lost", () => {
    const measure = (latencyMs: number) => {
      const states = play(2, 40, { model: modelOf({ latencyMs }) });
      const apart = states.flatMap((one) => states.map((other) => commonPrefix(one, other)));
      const { blocks } = states[0]!;
      const lost = Object.keys(blocks).length - 1 - activeChain(states[0]!).length;
      return { apart: Math.max(...apart), lost };
    };
    const fast = measure(1_000);
    const slow = measure(200_000);
    expect(slow.lost).toBeGreaterThan(fast.lost + 5);
    expect(slow.apart).toBeGreaterThanOrEqual(fast.apart);
  });
});
