/** The scope of an exploration: the clients' requests and the faults. All orders of events are explored. */
import {
  asynchronous,
  closedLoop,
  crashRecovery,
  type NodeId,
  type NodeView,
  perfectClocks,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { cassandra, standardRules } from "../../src/cassandra/cassandra.ts";
import type { Operation } from "../../src/cassandra/operations.ts";
import type { Options, Rules, State } from "../../src/cassandra/state.ts";
import type { Ballot } from "../../src/paxos/index.ts";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";

export type Scene = {
  /** The requests of each client, in order. c1 asks A, c2 asks B, c3 asks C. */
  readonly asks: Readonly<Record<NodeId, readonly Operation[]>>;
  readonly options?: Partial<Options>;
  /** The highest ballot of lightweight transactions: 1 and 4 are those of A, 2 and 5 those of B, 3 and 6 those of C. */
  readonly ballots?: Ballot;
  readonly crashes?: number;
};

/**
 * Cassandra in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`. There are
 * three nodes, all of them replicas.
 */
export function stage(
  scene: Scene,
  rules: Partial<Rules> = {},
  handlers: Handlers<ReturnType<typeof cassandra>> = {},
) {
  const {
    asks,
    options = {},
    ballots = 0,
    crashes = 0,
  } = checkedOptions("stage", scene, {
    asks: "object",
    options: "object",
    ballots: "number",
    crashes: "number",
  });
  const nothing: Operation = { f: "read", key: "nothing", consistency: "ONE" };
  const model = systemModel({
    timing: asynchronous(),
    clocks: perfectClocks,
    ...(crashes > 0 ? { failures: crashRecovery({ f: 1 }) } : {}),
  });
  const isInBounds = (nodes: readonly NodeView<State>[]) =>
    nodes.every(({ state }) => Object.values(state.acceptors).every(({ promised }) => promised <= ballots));
  const fires = (_: NodeView<State>, { name }: { readonly name: string }) =>
    name === "next" || name === "again";
  return {
    protocol: withHandlers(cassandra(options, { ...standardRules, ...rules }), handlers),
    options: {
      nodes: 3,
      model,
      workload: closedLoop({
        clients: Object.keys(asks),
        operations: Math.max(...Object.values(asks).map(({ length }) => length)),
        mix: [{ operation: (n: number, client: NodeId) => asks[client]![n - 1] ?? nothing }],
        think: { afterMs: 0 },
      }),
      bounds: {
        ...(crashes > 0 ? { crashes } : {}),
        clockReadingsMs: [0], // writes carry their own timestamps, and ballots begin at 1
        within: { [`ballots up to ${ballots}`]: isInBounds },
        timers: { "nobody gives up, gossips or repairs": fires },
      },
    },
  };
}
