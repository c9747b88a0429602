/**
 * The scope of an exploration: two clients want to be the first to write a key, while its partition may be split. The
 * ballots and the number of timeouts are limited, and all orders of events are explored. Leases need time, which an
 * exploration does not have: every elected leader serves, and there are no reads.
 */
import {
  asynchronous,
  closedLoop,
  type NodeId,
  type NodeView,
  perfectClocks,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { dynamodb, standardRules } from "../../src/dynamodb/dynamodb.ts";
import { oneLease } from "../../src/dynamodb/properties.ts";
import type { Operation, Rules, Server } from "../../src/dynamodb/state.ts";
import { standardRules as paxosRules } from "../../src/multi-paxos/index.ts";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";

export type Scene = {
  /** The request of each client. `at` is the node that they ask. */
  readonly asks: Readonly<Record<NodeId, Operation>>;
  readonly at?: NodeId;
  /** Ballot 1 belongs to A, 2 to B, 3 to C. */
  readonly ballots: readonly number[];
  /** The total number of timeouts, including those of clients. */
  readonly timeouts: number;
};

type DynamoDB = ReturnType<typeof dynamodb>;

function withoutLeases(rules: Rules, handlers: Handlers<DynamoDB>) {
  const table = dynamodb(
    {},
    {
      ...rules,
      paxos: { ...paxosRules, waitsForDisk: false }, // without crashes it does not matter when a write reaches the disk
      leases: { beat: ({ lease }) => ({ ...lease, isOpen: true }), isOver: () => false },
    },
  );
  const { monitors, ...protocol } = withHandlers(table, handlers);
  const { [oneLease]: _, ...others } = monitors!;
  return { ...protocol, monitors: others };
}

/**
 * The protocol in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`. There
 * are three nodes.
 */
export const stage = (scene: Scene, rules: Partial<Rules> = {}, handlers: Handlers<DynamoDB> = {}) => {
  const {
    asks,
    at = "each",
    ballots,
    timeouts,
  } = checkedOptions("stage", scene, { asks: "object", at: "text", ballots: "list", timeouts: "number" });
  return {
    protocol: withoutLeases({ ...standardRules, ...rules }, handlers),
    options: {
      nodes: 3,
      model: systemModel({ timing: asynchronous(), clocks: perfectClocks }),
      workload: closedLoop({
        clients: Object.keys(asks),
        operations: 1,
        think: { afterMs: 0 },
        at,
        mix: [{ operation: (_: number, client: NodeId) => asks[client] }],
      }),
      bounds: {
        timeouts,
        clockReadingsMs: [0],
        within: {
          [`ballots: ${ballots.join(", ")}`]: (nodes: readonly NodeView<Server>[]) =>
            nodes.every(({ state }) =>
              Object.values(state.replicas).every(
                ({ paxos }) => paxos.promised === 0 || ballots.includes(paxos.promised),
              ),
            ),
        },
      },
    },
  };
};
