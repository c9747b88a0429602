import { explore } from "@lightcone/checkers";
import { covered, deep } from "@lightcone/config/covered";
import {
  closedLoop,
  constant,
  drop,
  duplicate,
  executionOf,
  links,
  partiallySynchronous,
  partition,
  scripted,
  simulate,
  skew,
  storyOf,
  systemModel,
} from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { dynamo, merge, type Rules, shoppers, type Version } from "../../src/dynamo/index.ts";
import { nothingLost } from "../../src/dynamo/properties.ts";
import { reconcile } from "../../src/dynamo/versions.ts";
import { counterexampleOf } from "../fixtures/counterexample.ts";
import { readme } from "../fixtures/readme.ts";
import { messageFlow } from "../message-flow.ts";
import { mutants } from "./mutants.ts";
import { deletedItemReturns, oneNodeTwoShoppers, sloppyQuorumMisses, truncationForgets } from "./runs.ts";
import { stage } from "./scene.ts";

/** The cart of the last get, with all siblings merged. */
const cartIn = ({ history }: ReturnType<typeof deletedItemReturns>) => {
  const found = history.filter(({ result }) => Array.isArray(result)).at(-1)!;
  return merge(found.result as never);
};

describe("DeCandia et al. 2007, §4.4, data versioning", () => {
  const version = (value: string, clock: Version["clock"]): Version => ({ value, clock });
  // Figure 3: D1 and D2 are written through Sx, D3 and D4 through Sy and Sz, and D5 merges them.
  const d1 = version("D1", { Sx: 1 });
  const d2 = version("D2", { Sx: 2 });
  const d3 = version("D3", { Sx: 2, Sy: 1 });
  const d4 = version("D4", { Sx: 2, Sz: 1 });
  const d5 = version("D5", { Sx: 3, Sy: 1, Sz: 1 });

  it("a version replaces its ancestors, and siblings stay (Figure 3)", () => {
    expect(reconcile([d2, d1])).toEqual([d2]);
    expect(reconcile([d4, d1, d3, d2, d3])).toEqual([d3, d4]);
    expect(reconcile([d3, d5, d4])).toEqual([d5]);
  });

  it("a deleted item may return, and an added item is not lost", () => {
    const run = deletedItemReturns();
    expect(run.violations).toEqual([]);
    expect(cartIn(run)).toEqual(["book", "pen"]);
    const flow = messageFlow(run, ({ stored }) => {
      const carts = stored["cart"]?.map(({ value }) => JSON.stringify(value).replaceAll('"', ""));
      return carts ? carts.join(" beside ") : null;
    });
    expect(readme(import.meta.url)).toContain(flow);
  });

  it("if clocks are truncated, an overwritten version may return", () => {
    const found = (pairs: number) => cartIn(truncationForgets(pairs));
    expect({ 2: found(2), 3: found(3) }).toEqual({ 2: ["book", "pen"], 3: ["pen"] });
  });

  it("if clocks are truncated, a node whose clock is behind still counts its write", () => {
    const run = simulate(dynamo({ clockPairs: 1 }), {
      nodes: 3,
      model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 5 }) }),
      workload: shoppers({
        ann: [
          { atMs: 10, at: "A", f: "add", item: "book" },
          { atMs: 100, at: "B", f: "add", item: "pen" },
        ],
      }),
      faults: [skew("A", { atMs: 5, byMs: 1_000, outsideModel: true })],
      until: { timeMs: 200 },
    });
    expect(run.violations).toEqual([]);
    const { nodes } = run.worldAt(run.metrics.events - 1);
    expect(nodes[0]!.state!.stored["cart"]!.map(({ clock }) => clock)).toEqual([{ A: 1 }, { B: 1 }]);
  });

  it("of two concurrent writes through one node, the second looks like a descendant, and the first is lost", () => {
    const found = (bobsNode: string) => cartIn(oneNodeTwoShoppers(bobsNode));
    expect({ A: found("A"), B: found("B") }).toEqual({ A: ["pen"], B: ["book", "pen"] });
  });
});

describe("DeCandia et al. 2007, §4.6, hinted handoff", () => {
  it("a read may miss a write that was acknowledged, though R + W > N", () => {
    const run = sloppyQuorumMisses();
    expect(run.violations).toEqual([]);
    const answers = run.history.filter(({ kind }) => kind === "ok").slice(-2);
    expect(answers.map(({ client, operation, result }) => [client, operation, result])).toEqual([
      ["ann", { f: "put", key: "cart", value: ["book"] }, null],
      ["bob", { f: "get", key: "cart" }, []],
    ]);
    const story = storyOf(run).split("\n");
    expect(story.filter((line) => /Write|HandOff|HandedOff|Reply/.test(line)).join("\n")).toMatchSnapshot();
  });

  /** Loses the first message of every handoff. */
  function withLostHandOffs(rules?: Rules) {
    const { envelopes, messages, nodes } = executionOf(sloppyQuorumMisses(rules, [], 1_500));
    const handOffs = envelopes.filter(
      ({ message }) => (messages[message] as { readonly type: string }).type === "HandOff",
    );
    const losses = handOffs.map(({ from, to, nth }) => drop(nodes[from]!, nodes[to]!, { nth }));
    return sloppyQuorumMisses(rules, losses, 1_500).violations.map(({ property }) => property);
  }

  it("objects are kept until their handoff has arrived", () => {
    expect(withLostHandOffs()).toEqual([]);
    const { rules, killedBy } = mutants["what was kept for a node is forgotten as soon as it is sent"]!;
    expect(killedBy).toBe(nothingLost);
    expect(withLostHandOffs(rules)).toEqual([killedBy]);
  });
});

it("§4.5: an answer for one write does not count for the write of a repeated request", () => {
  // C knows that it has left the ring, and B does not, so C coordinates a write that it does not store.
  const run = simulate(dynamo({ N: 1, R: 1, W: 1 }), {
    nodes: 3,
    model: systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 50 }),
      links: links({ latency: constant({ ms: 5 }), duplication: 0 }),
    }),
    workload: scripted([
      { client: "Ann", atMs: 1, at: "C", operation: { f: "remove node", node: "C" } },
      { client: "Bob", atMs: 20, at: "B", operation: { f: "put", key: "key 1", value: 1 } },
    ]),
    faults: [
      duplicate("B", "C", { nth: 1, againAfterMs: 30 }),
      duplicate("A", "C", { nth: 1, againAfterMs: 22 }),
    ],
    until: { timeMs: 100 },
  });
  expect(run.violations).toEqual([]);
});

it("§4.7: a node that was away and got no hint receives its missing objects by anti-entropy", () => {
  const broken = (rules?: Rules) =>
    sloppyQuorumMisses(rules, [], 10_000).violations.map(({ property }) => property);
  const { rules, killedBy } = mutants["hash trees are not compared"]!;
  expect({ sound: broken(), mutant: broken(rules) }).toEqual({ sound: [], mutant: [killedBy] });
});

it("§4.8 and 4.9: a new node receives its keys, and a removed node hands its keys over", () => {
  const keys = Array.from({ length: 12 }, (_, i) => `key ${i}`);
  const requests = [
    ...keys.map((key) => ({ f: "put", key, value: key })),
    { f: "add node", node: "E" },
    { f: "remove node", node: "A" },
  ];
  const run = simulate(dynamo({ spare: ["E"], gossipMs: 50, antiEntropyMs: 100 }), {
    nodes: 5,
    model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 5 }) }),
    workload: closedLoop({
      clients: 1,
      operations: requests.length,
      mix: [{ operation: (n: number) => requests[n - 1] }],
    }),
    until: { timeMs: 3_000 },
    seed: 1,
  });
  const { nodes } = run.worldAt(run.metrics.events - 1);
  const stored = Object.fromEntries(nodes.map(({ id, state }) => [id, Object.keys(state!.stored)]));
  expect(stored["A"]).toEqual([]);
  expect(stored["E"]!.length).toBeGreaterThan(0);
  for (const key of keys) expect(nodes.filter(({ id }) => stored[id]!.includes(key))).toHaveLength(3);
});

it("§4.9: an invalid change of the ring is refused, and a node outside of the ring may reach no node of it", () => {
  const run = simulate(dynamo({ N: 1, R: 1, W: 1, spare: ["B"], gossipMs: 50 }), {
    nodes: 2,
    model: systemModel({
      timing: partiallySynchronous({ gstMs: 0, deltaMs: 5 }),
      links: links({ loss: 0 }),
    }),
    workload: scripted([
      { client: "Ann", atMs: 10, at: "A", operation: { f: "add node", node: "Z" } },
      { client: "Ann", atMs: 20, at: "A", operation: { f: "remove node", node: "A" } },
      { client: "Bob", atMs: 500, at: "B", operation: { f: "get", key: "x" } },
    ]),
    faults: [partition({ isolate: "B" }, { atMs: 100 })],
    until: { timeMs: 2_000 },
  });
  expect(
    run.history.filter(({ kind }) => kind !== "invoke").map(({ kind, result }) => [kind, result]),
  ).toEqual([
    ["fail", "there is no node Z"],
    ["fail", "A is the only node of the ring"],
    ["info", null],
  ]);
});

it("a request may end before the disk lets its timer start", () => {
  const { onTimer } = dynamo();
  const idle = { pending: {}, unreachable: [] } as never;
  expect(onTimer.patience(idle, { key: "c1-1" } as never)).toEqual([idle]);
});

describe("§4.8.1: administrators at different nodes", () => {
  /** Whether C is a member of the ring in the end, according to each node. */
  const afterChanges = (
    words: readonly (readonly [at: string, f: string, node: string])[],
    spare: readonly string[],
  ) => {
    const run = simulate(dynamo({ spare, gossipMs: 100 }), {
      nodes: 3,
      model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 5 }) }),
      workload: scripted([
        { client: "Ann", atMs: 1, at: "B", operation: { f: "put", key: "x", value: 1 } },
        ...words.map(([at, f, node], i) => ({
          client: "Bob",
          atMs: 20 + 10 * i,
          at,
          operation: { f, node },
        })),
      ]),
      until: { timeMs: 1_000 },
      seed: 1,
    });
    const { nodes } = run.worldAt(run.metrics.events - 1);
    return { violations: run.violations, C: nodes.map(({ state }) => state!.members["C"]!.isMember) };
  };

  it("the last change wins, even if its node did not know the one before", () => {
    const added = ["A", "add node", "C"] as const;
    const removed = ["B", "remove node", "C"] as const;
    const removedFirst = ["A", "remove node", "C"] as const;
    const addedLast = ["B", "add node", "C"] as const;
    expect(afterChanges([added, removed], ["C"]).C).toEqual([false, false, false]);
    expect(afterChanges([removedFirst, addedLast], []).C).toEqual([true, true, true]);
  });

  it("an object survives when two administrators remove each other's last node", () => {
    const words = [
      ["A", "remove node", "A"],
      ["B", "remove node", "B"],
    ] as const;
    expect(afterChanges(words, ["C"]).violations).toEqual([]);
  });
});

describe("in every order of events", () => {
  const put = (value: string) => ({ f: "put", key: "x", value }) as const;
  const asks = { c1: put("x"), c2: put("y") };

  it("keeps all properties when two clients write and the nodes' timers fire", () => {
    const { protocol, options } = stage({
      asks,
      options: { N: 2 },
      timers: ["patience", "gossip"],
      timeouts: deep(1, 2),
    });
    const { verdict, unreached, distinct, depth } = explore(protocol, options);
    expect({ verdict, unreached }).toEqual({ verdict: { kind: "ok" }, unreached: [] });
    expect({ distinct, depth }).toEqual(
      deep({ distinct: 4_234, depth: 14 }, { distinct: 44_103, depth: 18 }),
    );
    covered({ states: distinct });
  });

  /** The number of steps of each shortest counterexample. */
  const lengths: Readonly<Record<string, number>> = {
    "of siblings only one is kept": 7,
    "what was overwritten is kept as well": 5,
    "a node that comes back counts its writes anew": 8,
    "a write is acknowledged before it is on disk": 7,
  };

  it.each(Object.keys(lengths))("is caught when %s", (name) => {
    const { rules, killedBy, scene } = mutants[name]!;
    const { protocol, options } = stage(scene!, rules);
    expect(counterexampleOf(explore(protocol, options))).toMatchObject({
      property: killedBy,
      steps: lengths[name],
    });
  });
});
