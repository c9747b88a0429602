/** Scenes for explorations: possible leaders, client requests, and faults. The explorer tries every order of events. */
import {
  asynchronous,
  closedLoop,
  crashRecovery,
  type NodeId,
  type NodeView,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { standardRules, multiPaxos } from "../../src/multi-paxos/multi-paxos.ts";
import type { Rules, State } from "../../src/multi-paxos/state.ts";
import type { Ballot } from "../../src/paxos/index.ts";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";

export type Scene = {
  /** The ballots that may be used. Ballots 1 and 4 belong to A, 2 and 5 to B, 3 and 6 to C. */
  readonly ballots: readonly Ballot[];
  /** The one request of each client. */
  readonly asks?: Readonly<Record<NodeId, unknown>>;
  /** The node that clients ask. By default, c1 asks A, c2 asks B, and c3 asks C. */
  readonly at?: NodeId;
  /** How often each client may retry, each time at another node. */
  readonly retries?: number;
  readonly crashes?: number;
  /** The leader sends heartbeats only after this many slots are chosen. Default: never. */
  readonly heartbeatsFrom?: number;
};

/**
 * The protocol in this scene with three nodes, with changed rules or handlers, and the options for `explore(protocol,
 * options)`.
 */
export function stage(
  scene: Scene,
  rules: Partial<Rules> = {},
  handlers: Handlers<ReturnType<typeof multiPaxos>> = {},
) {
  checkedOptions("stage", scene, {
    ballots: "list",
    asks: "object",
    at: "text",
    retries: "number",
    crashes: "number",
    heartbeatsFrom: "number",
  });
  const { ballots, asks = {}, at = "each", retries = 0, crashes = 0, heartbeatsFrom = Infinity } = scene;
  const workload = closedLoop({
    clients: Object.keys(asks),
    operations: 1,
    mix: [{ operation: (_: number, client: NodeId) => asks[client] }],
    think: { afterMs: 0 },
    retries,
    at,
  });
  // Without crashes, it does not matter when data is on disk.
  const changed = { ...standardRules, ...rules, ...(crashes > 0 ? {} : { waitsForDisk: false }) };
  return {
    protocol: withHandlers(multiPaxos({}, changed), handlers),
    options: {
      nodes: 3,
      model: systemModel({
        timing: asynchronous(),
        ...(crashes > 0 ? { failures: crashRecovery({ f: 1 }) } : {}),
      }),
      ...(Object.keys(asks).length > 0 ? { workload } : {}),
      bounds: {
        ...(crashes > 0 ? { crashes } : {}),
        within: {
          [`ballots: ${ballots.join(", ")}`]: (nodes: readonly NodeView<State>[]) =>
            nodes.every(({ state }) => state.promised === 0 || ballots.includes(state.promised)),
        },
        timers: {
          [heartbeatsFrom < Infinity ? `heartbeats from slot ${heartbeatsFrom} on` : "no heartbeats"]: (
            { state }: NodeView<State>,
            { name }: { readonly name: string },
          ) => name !== "heartbeat" || state.replica?.slot >= heartbeatsFrom,
        },
      },
    },
  };
}
