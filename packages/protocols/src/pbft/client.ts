/**
 * A client accepts a result that f + 1 replicas report, because at least one of them is correct. It sends its request
 * to the primary, and to all replicas if no answer comes in time (Castro and Liskov 1999, §4.1).
 */
import {
  cleverClients,
  type Context,
  defineProtocol,
  type Delay,
  effects,
  type NodeId,
  type ScriptLine,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { digestOf } from "../shared/digest.ts";
import { primaryOf } from "./certificates.ts";
import { pbftClientsOptions } from "./option-rules.ts";
import type { Message, Request, View } from "./state.ts";

type Asking = {
  readonly view: View; //                                      the latest view that it knows of
  readonly timestamp: number; //                               the timestamp of its last request
  readonly request: Request | null; //                         the pending request
  readonly replies: Readonly<Record<NodeId, string>>; //       the digest of each replica's result
};
type Timer = "next" | "patience";

export type Clients = {
  readonly clients: number | readonly NodeId[];
  /** The number of requests that each client sends, one after another. */
  readonly operations: number;
  /** The client's nth operation, starting at 1. */
  readonly operation: (n: number, client: NodeId) => unknown;
  readonly f?: number;
  readonly think?: Delay;
  readonly patienceMs?: number;
};

const { send, broadcast, setTimer, cancelTimer, invoke, complete } = effects<Message, Timer>();

/**
 * Clients that accept a result when f + 1 replicas have sent it.
 *
 * @example
 * simulate(pbft(), {
 *   nodes: 4,
 *   model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: authenticatedByzantine({ f: 1 }) }),
 *   workload: pbftClients({ clients: 2, operations: 2, operation: (n) => ({ f: "write", value: n }) }),
 *   until: { timeMs: 500 },
 * }).history;
 */
export function pbftClients(options: Clients): Workload {
  const {
    clients,
    operations,
    operation,
    f = 1,
    think = { afterMs: 10 },
    patienceMs = 300,
  } = checkedOptions("pbftClients", options, pbftClientsOptions, ["operations", "operation"]);
  const idOf = (timestamp: number, { self }: Context) => `${self}-${timestamp}`;
  const patience = setTimer("patience", { afterMs: patienceMs });
  const ignore = (state: Asking) => [state] as const;
  const idle: Asking = { view: 0, timestamp: 0, request: null, replies: {} };

  function ask(state: Asking, asked: unknown, replica: NodeId, context: Context) {
    const timestamp = state.timestamp + 1;
    const request = context.sign({ timestamp, operation: asked });
    return [
      { ...state, timestamp, request, replies: {} },
      invoke(idOf(timestamp, context), asked),
      send(replica, { type: "Request", request }),
      patience,
    ] as const;
  }

  const protocol = defineProtocol<Asking, Message, Timer>({
    name: "client",

    init: () => [idle, setTimer("next", think)],

    onTimer: {
      next: (state, context) =>
        ask(state, operation(state.timestamp + 1, context.self), primaryOf(state.view, context), context),
      patience: (state, { cluster }) =>
        state.request === null
          ? [state]
          : [state, ...broadcast(cluster, { type: "Request", request: state.request }), patience],
    },

    onMessage: {
      Reply(state, { view, timestamp, result }, context) {
        if (state.request === null || timestamp !== state.timestamp) return [state];
        const digest = digestOf(result);
        const replies = { ...state.replies, [context.from]: digest };
        const alike = Object.values(replies).filter((other) => other === digest);
        if (alike.length <= f) return [{ ...state, replies }];
        return [
          { ...state, view, request: null, replies: {} },
          complete(idOf(timestamp, context), "ok", result),
          cancelTimer("patience"),
          ...(timestamp < operations ? [setTimer("next", think)] : []),
        ];
      },
      // All other messages are for replicas.
      Request: ignore,
      PrePrepare: ignore,
      Prepare: ignore,
      Commit: ignore,
      Checkpoint: ignore,
      ViewChange: ignore,
      NewView: ignore,
      Fetch: ignore,
      State: ignore,
      Status: ignore,
    },
  });

  /** A guest sends only the requests of its lines, and like every client only one at a time. */
  const guests = (lines: readonly ScriptLine[]): typeof protocol => ({
    ...protocol,
    init: ({ self }) => [
      idle,
      ...lines.flatMap(({ client, atMs }, place) =>
        client === self ? [setTimer("next", { afterMs: atMs }, String(place))] : [],
      ),
    ],
    onTimer: {
      ...protocol.onTimer,
      next(state, context) {
        const line = lines[Number.parseInt(context.key)];
        if (line === undefined) return [state];
        if (state.request !== null)
          return [state, setTimer("next", { afterMs: patienceMs / 10 }, context.key)];
        return ask(state, line.operation, line.at, context);
      },
    },
  });
  return { ...cleverClients({ clients, protocol }), guests };
}
