/**
 * The scope of an exploration: the clients' requests, the timers that may fire, and the faults. All orders of events
 * are explored.
 */
import {
  asynchronous,
  closedLoop,
  crashRecovery,
  lossy,
  type NodeId,
  type NodeView,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { dynamo, standardRules } from "../../src/dynamo/dynamo.ts";
import type { Operation, Options, Rules, State, Timer } from "../../src/dynamo/state.ts";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";

export type Scene = {
  /** The request of each client. */
  readonly asks: Readonly<Record<NodeId, Operation>>;
  /** The node that all clients ask. Default: c1 asks A, c2 asks B, c3 asks C. */
  readonly at?: NodeId;
  readonly options?: Partial<Options>;
  /** The nodes' timers that may fire, and how many times in total. */
  readonly timers?: readonly Timer[];
  readonly timeouts?: number;
  readonly crashes?: number;
  readonly losses?: number;
};

/**
 * The protocol in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`. There
 * are three nodes.
 */
export function stage(
  scene: Scene,
  rules: Partial<Rules> = {},
  handlers: Handlers<ReturnType<typeof dynamo>> = {},
) {
  checkedOptions("stage", scene, {
    asks: "object",
    at: "text",
    options: "object",
    timers: "list",
    timeouts: "number",
    crashes: "number",
    losses: "number",
  });
  const { asks, at = "each", options = {}, timers = [], timeouts = 0, crashes = 0, losses = 0 } = scene;
  const clients = Object.keys(asks);
  // Without crashes it does not matter when a write reaches the disk.
  const changed = { ...standardRules, ...rules, ...(crashes > 0 ? {} : { waitsForDisk: false }) };
  return {
    protocol: withHandlers(dynamo(options, changed), handlers),
    options: {
      nodes: 3,
      model: systemModel({
        timing: asynchronous(),
        ...(crashes > 0 ? { failures: crashRecovery({ f: 1 }) } : {}),
        ...(losses > 0 ? { links: lossy({ probability: 0.1 }) } : {}),
      }),
      workload: closedLoop({
        clients,
        operations: 1,
        mix: [{ operation: (_: number, client: NodeId) => asks[client] }],
        think: { afterMs: 0 },
        at,
      }),
      bounds: {
        timeouts: clients.length + timeouts, // each client needs one to send its request
        ...(crashes > 0 ? { crashes } : {}),
        ...(losses > 0 ? { losses } : {}),
        timers: {
          [`timers: ${timers.join(", ") || "none"}`]: (
            { state }: NodeView<State>,
            { name }: { readonly name: string },
          ) => state.stored === undefined || timers.some((timer) => timer === name),
        },
      },
    },
  };
}
