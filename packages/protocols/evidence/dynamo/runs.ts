import {
  constant,
  crash,
  crashRecovery,
  type Fault,
  heal,
  links,
  lossy,
  type NodeId,
  partiallySynchronous,
  partition,
  restart,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { dynamo, standardRules } from "../../src/dynamo/dynamo.ts";
import { type Errand, shoppers } from "../../src/dynamo/shoppers.ts";
import type { Options, Rules } from "../../src/dynamo/state.ts";
import { convergesAfter } from "./properties.ts";

const steady = systemModel({
  timing: synchronous({ deltaMs: 5 }),
  links: links({ latency: constant({ ms: 5 }), loss: 0.000_001 }),
});

/** Five nodes, of which A, D and B store the cart. C and E are the next ones on the ring. */
const scene = (
  errands: Readonly<Record<NodeId, readonly Errand[]>>,
  untilMs: number,
  options: Partial<Options> = {},
) =>
  simulate(dynamo(options), {
    nodes: 5,
    model: steady,
    workload: shoppers(errands),
    until: { timeMs: untilMs },
    seed: 1,
  });

/**
 * Ann removes the book from the cart while Bob adds a pen. Neither write has seen the other, and the book is back
 * (§4.4).
 */
export const deletedItemReturns = () =>
  scene(
    {
      ann: [
        { atMs: 10, at: "A", f: "add", item: "book" },
        { atMs: 100, at: "A", f: "remove", item: "book" },
        { atMs: 200, at: "D", f: "look" },
      ],
      bob: [{ atMs: 95, at: "B", f: "add", item: "pen" }],
    },
    250,
  );

/**
 * Ann reaches only C and E, which keep her book for A, B and D. When all nodes are back, Bob asks A, which does not
 * have it yet.
 */
export const sloppyQuorumMisses = (
  rules: Rules = standardRules,
  more: readonly Fault[] = [],
  untilMs = 760,
) =>
  simulate(
    { ...dynamo({ gossipMs: 60, antiEntropyMs: 1_000 }, rules), eventually: convergesAfter(700, 9_000) },
    {
      nodes: 5,
      model: steady,
      workload: shoppers({
        ann: [{ atMs: 500, at: "C", f: "add", item: "book" }],
        bob: [{ atMs: 705, at: "A", f: "look" }],
      }),
      faults: [
        partition(
          {
            groups: [
              ["C", "E"],
              ["A", "B", "D"],
            ],
          },
          { atMs: 5 },
        ),
        heal({ atMs: 700 }),
        ...more,
      ],
      until: { timeMs: untilMs },
      seed: 1,
    },
  );

/**
 * There are no failures, and Ann is the only client. With two pairs per clock, the clock of her third cart no longer
 * has a pair for A, while that of the second cart does. The two look concurrent, and the book is back (§4.4).
 */
export const truncationForgets = (clockPairs: number) =>
  scene(
    {
      ann: [
        { atMs: 10, at: "A", f: "add", item: "book" },
        { atMs: 100, at: "D", f: "add", item: "pen" },
        { atMs: 200, at: "B", f: "remove", item: "book" },
        { atMs: 300, at: "D", f: "look" },
      ],
    },
    350,
    { clockPairs },
  );

/**
 * Ann and Bob see the same empty cart, and both write through A, which counts both writes. The second clock is greater,
 * as if Bob had seen Ann's book. Vector clocks with one pair per node cannot show the difference; dotted version
 * vectors can (Preguiça et al., 2012).
 */
export const oneNodeTwoShoppers = (bobsNode: NodeId) =>
  scene(
    {
      ann: [{ atMs: 10, at: "A", f: "add", item: "book" }],
      bob: [
        { atMs: 11, at: bobsNode, f: "add", item: "pen" },
        { atMs: 200, at: "A", f: "look" },
      ],
    },
    250,
  );

const model = systemModel({
  timing: partiallySynchronous({ gstMs: 2_000, deltaMs: 20 }),
  failures: crashRecovery({ f: 1 }),
  links: lossy({ probability: 0.05 }),
});

/** The runs whose fingerprints are stored. */
export const runs = {
  "two shoppers, and a node that is away for a while": (seed: number) =>
    simulate(dynamo({ clockPairs: 2, gossipMs: 200, antiEntropyMs: 400 }), {
      nodes: 5,
      model,
      workload: shoppers({
        ann: [1, 2, 3].map((n) => ({ atMs: 300 * n, at: "A", f: "add", item: `${n}` })),
        bob: [1, 2, 3].map((n) => ({ atMs: 250 * n, at: "E", f: "remove", item: `${n}` })),
      }),
      faults: [crash("A", { atMs: 300 + 10 * seed }), restart("A", { atMs: 900 })],
      seed,
      until: { timeMs: 2_000 },
    }),
};
