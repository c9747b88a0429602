/** Random trials of Dynamo: all options, shoppers, and administrators that add and remove nodes. */
import { closedLoop, type NodeId } from "@lightcone/simulation";
import { dynamo } from "../../src/dynamo/dynamo.ts";
import { type Errand, shoppers } from "../../src/dynamo/shoppers.ts";
import type { Message, Options, State, Timer } from "../../src/dynamo/state.ts";
import type { Declaration } from "../trials/declaration.ts";
import { convergesAfter } from "./properties.ts";

/** The number of round trips after the last fault. A trial lasts twice as long. */
const answersWithin = 500;

/**
 * An update reaches all replicas eventually (§2.3), so they may differ while clients write. If messages are lost,
 * shoppers may write for half of the trial, so the replicas have until shortly before its end.
 */
const convergesWithin = 1.9 * answersWithin;

type Drawn = { readonly options: Options; readonly calmAtMs: number; readonly convergeMs: number };

export const trials: Declaration<Drawn, State, Message, Timer> = {
  name: "Dynamo",
  sizes: [1, 3, 5],
  excludes: {},
  options(draws, { nodes, roundTripMs, calmAtMs }) {
    const N = draws.whole(1, Math.min(3, nodes.length));
    const antiEntropyMs = roundTripMs * draws.whole(5, 20);
    const gossipMs = roundTripMs * draws.whole(3, 10);
    return {
      options: {
        N,
        R: draws.whole(1, N),
        W: draws.whole(1, N),
        tokensPerNode: draws.oneOf([1, 8]),
        patienceMs: roundTripMs * draws.whole(2, 4),
        gossipMs,
        antiEntropyMs,
        spare: nodes.length > N && draws.chance(0.3) ? nodes.slice(-1) : [],
        clockPairs: draws.oneOf([null, null, 2, 10]),
      },
      calmAtMs,
      convergeMs: convergesWithin * roundTripMs,
    };
  },
  protocol: ({ options, calmAtMs, convergeMs }) => ({
    ...dynamo(options),
    eventually: convergesAfter(calmAtMs, convergeMs, options.N),
  }),
  asks(draws, { nodes, calmAtMs, roundTripMs }, { options: { N } }) {
    if (nodes.length > N && draws.chance(0.5)) {
      // N nodes always stay, because with fewer nodes a write could never get W answers.
      const wishes = Array.from({ length: 4 }, () => ({
        f: draws.oneOf(["add node", "remove node"]),
        node: draws.oneOf(nodes.slice(N)),
      }));
      const put = (n: number, client: NodeId) => ({ f: "put", key: `key ${n % 2}`, value: `${client} ${n}` });
      return closedLoop({
        clients: ["c1", "c2", "admin", "other admin"],
        operations: 4,
        think: { betweenMs: [0, roundTripMs * draws.oneOf([1, 10])] },
        timeoutMs: roundTripMs * draws.whole(10, 20),
        retries: 100_000,
        mix: [
          {
            operation: (n: number, client: NodeId) =>
              client.endsWith("admin") ? wishes[(client.length + n) % 4] : put(n, client),
          },
        ],
      });
    }
    const errands = (): readonly Errand[] =>
      Array.from({ length: 4 }, () => draws.whole(0, Math.ceil(1.2 * calmAtMs)))
        .sort((a, b) => a - b)
        .map((atMs) => ({
          atMs,
          at: draws.oneOf(nodes),
          f: draws.oneOf(["add", "add", "remove"] as const),
          item: `item ${draws.whole(1, 3)}`,
        }));
    const all: Record<NodeId, readonly Errand[]> = { ann: errands(), bob: errands() };
    return shoppers(all, { patienceMs: roundTripMs * draws.whole(10, 20) });
  },
  answersWithinMs: ({ roundTripMs }) => answersWithin * roundTripMs,
};
