/**
 * The limits of an exploration: the clients' requests, and the connections and sessions that may be lost. It tries all of this in
 * every order. At the start the servers have a leader and the clients have sessions. As in Zab's scenes, an oracle chooses the
 * leaders.
 */
import {
  asynchronous,
  constant,
  effects,
  links,
  type NodeId,
  type NodeView,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { type Handlers, withHandlers } from "../../src/shared/changed-handlers.ts";
import { compacted } from "../../src/zab/history.ts";
import { standardRules as zabRules } from "../../src/zab/index.ts";
import { type Program, sessions } from "../../src/zookeeper/client.ts";
import type { Operation } from "../../src/zookeeper/operations.ts";
import type { Rules, Server } from "../../src/zookeeper/server.ts";
import { type Options, zookeeper, standardRules } from "../../src/zookeeper/zookeeper.ts";
import { oneAfterTheOther, told } from "../zab/scene.ts";

export type Scene = {
  readonly znodes: NonNullable<Options["znodes"]>;
  /** The requests of each client, one after another. Those in an inner list are sent at once. */
  readonly asks: Readonly<Record<NodeId, readonly (Operation | readonly Operation[])[]>>;
  /** The server of each client. */
  readonly at: Readonly<Record<NodeId, NodeId>>;
  /** The first leader, and the later ones, to which each server may move at its own time. */
  readonly leaders?: readonly NodeId[];
  /**
   * How often each client may move to the next server. With one leader this may happen at any moment, because a connection may
   * break. With several leaders it happens when the client's server closes the connection.
   */
  readonly moves?: Readonly<Record<NodeId, number>>;
  /** The clients whose session may time out. */
  readonly ends?: readonly NodeId[];
};

/** Each client sends its next request as soon as it has the result of the last one. */
const inTurn = (asks: Scene["asks"]) => {
  const program: Program<number> = {
    initial: 0,
    on(asked, { type }, self) {
      const next = asks[self]![asked];
      const isTime = type === "awake" || type === "result" || type === "lost";
      return isTime && next ? [asked + 1, { ask: next }] : [asked];
    },
  };
  return program as unknown as Program<never>;
};

const model = systemModel({
  timing: asynchronous(),
  links: links({ latency: constant({ ms: 1 }), fifo: true }),
});
const { setTimer } = effects<never, string>();
const soon = { afterMs: 0 };

/** The protocol in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`. */
export function stage(
  { znodes, asks, at, leaders = ["C"], moves = {}, ends = [] }: Scene,
  rules: Partial<Rules> = {},
  handlers: Handlers<ReturnType<typeof zookeeper>> = {},
) {
  // Without crashes the timing of disk writes does not matter.
  const below = { ...zabRules, waitsForDisk: false, look: told(oneAfterTheOther(...leaders)) };
  const isSteady = leaders.length === 1;
  const protocol = withHandlers(zookeeper({ znodes }, { ...standardRules, ...rules }, below), handlers);
  const workload = sessions({ clients: Object.keys(asks), at, program: inTurn(asks) });

  const calm = simulate(protocol, { nodes: 3, model, workload, until: { timeMs: 345 } });
  const begun = (name: NodeId) => calm.viewOf(name).at(-1)!.state;
  const server = (name: NodeId): Server => {
    const state = begun(name) as Server;
    return {
      ...state,
      history: compacted(state.history, { zxid: state.delivered, state: state.application }),
    };
  };

  return {
    protocol: {
      ...protocol,
      init: ({ self }: { readonly self: NodeId }) => [
        server(self),
        ...(isSteady ? [] : [setTimer("patience", soon)]),
        ...(self === leaders[0] ? ends.map((client) => setTimer("session", soon, `${client} 1`)) : []),
      ],
    } as unknown as typeof protocol,
    options: {
      nodes: 3,
      model,
      workload: {
        ...workload,
        client: {
          ...workload.client!,
          init: ({ self }: { readonly self: NodeId }) => [
            begun(self),
            setTimer("awake", soon),
            ...(self in moves && isSteady ? [setTimer("patience", soon)] : []),
          ],
        } as unknown as typeof workload.client,
      },
      bounds: {
        timers: {
          "clients move at most as often as `moves` allows, and only the sessions in `ends` end": (
            { id, state }: NodeView<unknown>,
            { name }: { readonly name: string },
          ) => {
            if (calm.nodes.includes(id))
              return name === "session" || (name === "patience" && (state as Server).round < leaders.length);
            if ((name === "patience" && isSteady) || name === "reconnect")
              return (state as { readonly connection: number }).connection <= (moves[id] ?? 0);
            return name === "awake";
          },
        },
      },
    },
  };
}
