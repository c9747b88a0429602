/**
 * The limits of an exploration: the sequence of leaders, the clients' requests, and the faults. It tries all of this in every
 * order.
 */
import {
  asynchronous,
  closedLoop,
  crashRecovery,
  links,
  type NodeId,
  type NodeView,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";
import { follow, lead } from "../../src/zab/discovery.ts";
import type { Rules, State } from "../../src/zab/state.ts";
import { zab, standardRules } from "../../src/zab/zab.ts";

export type Scene = {
  /**
   * For each server the leaders that it follows, one after another. It moves to the next one when it loses patience, and starts
   * again after a crash.
   */
  readonly leaders: Readonly<Record<NodeId, readonly NodeId[]>>;
  /** The number of clients. Each sends one request, the first to A and the second to B. */
  readonly clients?: number;
  readonly crashes?: number;
  readonly logLength?: number;
};

/** Replaces the election by an oracle. Zab must be safe whatever leader it chooses. */
export const told =
  (leaders: Scene["leaders"]): Rules["look"] =>
  (zab, state, context) => {
    const { self } = context;
    const next: State = { ...state, round: state.round + 1 };
    const leader = leaders[self]![state.round];
    if (leader === undefined) return [{ ...next, role: { is: "looking", votes: {}, settled: {} } }];
    return leader === self ? lead(zab, next, context) : follow(zab, next, leader);
  };

/** All servers follow the given leaders one after another, but each moves on at its own time. */
export const oneAfterTheOther = (...leaders: readonly NodeId[]): Scene["leaders"] => ({
  A: leaders,
  B: leaders,
  C: leaders,
});

/** The protocol in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`. */
export function stage(
  scene: Scene,
  rules: Partial<Rules> = {},
  handlers: Handlers<ReturnType<typeof zab>> = {},
) {
  const {
    leaders,
    clients = 0,
    crashes = 0,
    logLength = 100,
  } = checkedOptions("stage", scene, {
    leaders: "object",
    clients: "number",
    crashes: "number",
    logLength: "number",
  });
  const workload = closedLoop({
    clients,
    operations: 1,
    mix: [{ operation: (_: number, client: NodeId) => client }],
    think: { afterMs: 0 },
  });
  return {
    // Without crashes the timing of disk writes does not matter.
    protocol: withHandlers(
      zab({ logLength }, { ...standardRules, waitsForDisk: crashes > 0, look: told(leaders), ...rules }),
      handlers,
    ),
    options: {
      nodes: 3,
      model: systemModel({
        timing: asynchronous(),
        links: links({ fifo: true }),
        ...(crashes > 0 ? { failures: crashRecovery({ f: 1 }) } : {}),
      }),
      ...(clients > 0 ? { workload } : {}),
      bounds: {
        ...(crashes > 0 ? { crashes } : {}),
        timers: {
          "a server loses patience while there is another leader for it": (
            { id, state }: NodeView<State>,
            { name }: { readonly name: string },
          ) => name === "next" || (name === "patience" && state.round < (leaders[id]?.length ?? 0)),
        },
      },
    },
  };
}
