/**
 * A client of ZooKeeper. It keeps its session alive and moves to another server if its own one is silent, with its watches and
 * the last transaction that it has seen. A program decides what it requests. If a connection breaks, its unanswered requests may
 * have been executed or not.
 */
import {
  cleverClients,
  type Context,
  defineProtocol,
  type Delay,
  effects,
  type NodeId,
  type Step as StepOf,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { andThen } from "../shared/and-then.ts";
import type { Zxid } from "../zab/index.ts";
import { first } from "../zab/zxid.ts";
import { isRead, type Operation, type Result } from "./operations.ts";
import { sessionsOptions } from "./option-rules.ts";
import type { Message as ServersMessage } from "./server.ts";
import { type Watch, type WatchEvent, watchOf, withWatch } from "./watches.ts";

/** The inputs of a client's program. */
export type Heard =
  | { readonly type: "connected" } //                                       a session has begun
  | { readonly type: "expired" } //                                         the session has ended; a new one will begin
  | { readonly type: "result"; readonly operation: Operation; readonly result: Result }
  | { readonly type: "lost"; readonly operation: Operation } //             the connection broke: it may have been executed or not
  | ({ readonly type: "event" } & WatchEvent)
  | { readonly type: "awake" }; //                                          the wait is over

/**
 * The outputs of a program. Several operations can be requested at once: they run in order, and the program gets the result of
 * the last one.
 */
export type Wish =
  | { readonly ask: Operation | readonly Operation[] }
  /** There is only one wait at a time: a later one replaces it. */
  | { readonly wait: Delay };

export type Program<Memory> = {
  readonly initial: Memory;
  readonly on: (memory: Memory, heard: Heard, self: NodeId) => readonly [Memory, ...Wish[]];
};

type Message = Extract<
  ServersMessage,
  { type: "Connect" | "Request" | "Connected" | "Closed" | "Response" | "Event" | "Alive" }
>;
type Timer = "alive" | "patience" | "reconnect" | "awake" | "gone";

type Pending = {
  readonly id: string;
  readonly operation: Operation;
  readonly isSent: boolean;
  readonly isLast: boolean; //               the last of the operations requested at once
};

type Client = {
  readonly session: string | null;
  readonly connection: number; //            the number of the current connection
  readonly isConnected: boolean;
  readonly seen: Zxid; //                    the last transaction that it has seen
  readonly asked: number; //                 how many requests it has made, for their ids
  readonly pending: readonly Pending[]; //   unanswered operations, in order
  readonly watches: readonly Watch[];
  readonly memory: unknown;
};
type Step = StepOf<Client, Message, Timer>;

const { send, setTimer, cancelTimer, invoke, complete } = effects<Message, Timer>();

export type SessionOptions = {
  readonly clients: number | readonly NodeId[];
  readonly program: Program<never>;
  /** The first server of each client. By default the clients take the servers in turn. */
  readonly at?: Readonly<Record<NodeId, NodeId>>;
  /** The servers that each client knows (the connection string); by default all. */
  readonly knows?: Readonly<Record<NodeId, readonly NodeId[]>>;
  /** The session timeout: a session ends after this time without a message from its client. */
  readonly timeoutMs?: number;
  /** When the clients start. By then the servers usually have a leader. */
  readonly startMs?: number;
  /** When some clients disappear for good. */
  readonly goneMs?: Readonly<Record<NodeId, number>>;
};

/**
 * Clients that each open a session and follow a program.
 *
 * @example
 * const _program = script({ operations: 2, operation: (n) => ({ f: "set", path: "/x", data: n }) });
 * simulate(zookeeper({ znodes: { "/x": 0 } }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 5 }), links: links({ fifo: true }) }),
 *   workload: sessions({ clients: 2, program: _program }),
 *   until: { timeMs: 2_000 },
 * }).history;
 */
export function sessions(options: SessionOptions): Workload {
  const {
    clients,
    program,
    at = {},
    knows = {},
    timeoutMs = 600,
    startMs = 200,
    goneMs = {},
  } = checkedOptions("sessions", options, sessionsOptions, ["clients", "program"]);
  const { initial, on } = program as unknown as Program<unknown>;
  const patience = setTimer("patience", { afterMs: Math.round((timeoutMs * 2) / 3) });
  const alive = setTimer("alive", { afterMs: Math.round(timeoutMs / 3) });

  /** The client's first server, then the next one for each new connection. */
  const serverOf = ({ connection }: Client, { self, cluster }: Context): NodeId => {
    const servers = knows[self] ?? cluster;
    const home = at[self] ? servers.indexOf(at[self]) : Number(self.replace(/\D/g, "")) - 1;
    return servers[(Math.max(0, home) + connection - 1) % servers.length]!;
  };

  function connect(client: Client, context: Context): Step {
    const next = { ...client, connection: client.connection + 1, isConnected: false };
    const { connection, session, seen, watches } = next;
    return [
      next,
      send(serverOf(next, context), { type: "Connect", connection, session, timeoutMs, seen, watches }),
      patience,
    ];
  }

  /** Passes an input to the program, and carries out its wishes. Operations wait until there is a connection. */
  function notify(client: Client, heard: Heard, context: Context): Step {
    const [memory, ...wishes] = on(client.memory, heard, context.self);
    return wishes.reduce<Step>(
      (step, wish) =>
        andThen(step, (next) =>
          "wait" in wish
            ? [next, setTimer("awake", wish.wait)]
            : ask(next, "f" in wish.ask ? [wish.ask] : wish.ask, context),
        ),
      [{ ...client, memory }],
    );
  }

  function ask(client: Client, operations: readonly Operation[], context: Context): Step {
    const asked = client.asked + 1;
    const id = `${context.self}-${asked}`;
    const pending = operations.map((operation, i) => ({
      id: operations.length === 1 ? id : `${id}.${i + 1}`,
      operation,
      isSent: false,
      isLast: i === operations.length - 1,
    }));
    const next = { ...client, asked, pending: [...client.pending, ...pending] };
    const begun = pending.map(({ id, operation }) => invoke(id, operation));
    return andThen<Client, Step[1]>([next, ...begun], (now) => sendAll(now, context));
  }

  function sendAll(client: Client, context: Context): Step {
    if (!client.isConnected) return [client];
    const { connection, pending } = client;
    const server = serverOf(client, context);
    return [
      { ...client, pending: pending.map((one) => ({ ...one, isSent: true })) },
      ...pending
        .filter(({ isSent }) => !isSent)
        .map(({ id, operation }) => send(server, { type: "Request", connection, id, operation })),
    ];
  }

  /** The connection is gone, and with it the answers to all operations sent on it. */
  function loseConnection(client: Client, context: Context): Step {
    const lost = client.pending.filter(({ isSent }) => isSent);
    const next: Client = {
      ...client,
      isConnected: false,
      pending: client.pending.filter(({ isSent }) => !isSent),
    };
    return lost
      .filter(({ isLast }) => isLast)
      .reduce<Step>(
        (step, { operation }) => andThen(step, (now) => notify(now, { type: "lost", operation }, context)),
        [next, cancelTimer("alive"), ...lost.map(({ id }) => complete(id, "info", null))],
      );
  }

  /** The session is over. Its unsent operations must not be executed in the next session. */
  function expireSession(client: Client, context: Context): Step {
    const { pending: unsent } = client;
    const ended: Client = { ...client, session: null, watches: [], pending: [] };
    return unsent
      .filter(({ isLast }) => isLast)
      .reduce<Step>(
        (step, { operation }) => andThen(step, (now) => notify(now, { type: "lost", operation }, context)),
        andThen<Client, Step[1]>(
          [ended, ...unsent.map(({ id }) => complete(id, "fail", "session expired"))],
          (now) => notify(now, { type: "expired" }, context),
        ),
      );
  }

  const protocol = defineProtocol<Client, Message, Timer>({
    name: "client of ZooKeeper",

    init: ({ self }) => [
      {
        session: null,
        connection: 0,
        isConnected: false,
        seen: first,
        asked: 0,
        pending: [],
        watches: [],
        memory: initial,
      },
      setTimer("reconnect", { afterMs: startMs }),
      ...(self in goneMs ? [setTimer("gone", { afterMs: goneMs[self]! })] : []),
    ],

    onMessage: {
      Connect: (client) => [client], //    a client gets no requests
      Request: (client) => [client],

      Connected(client, { connection, session }, context) {
        if (connection !== client.connection) return [client];
        const next = { ...client, session, isConnected: true };
        const told: Step = client.session === null ? notify(next, { type: "connected" }, context) : [next];
        return andThen(
          andThen(told, (now) => sendAll(now, context)),
          (now) => [now, alive, patience],
        );
      },

      Closed(client, { connection, isExpired }, context) {
        if (connection !== client.connection) return [client];
        const again = setTimer("reconnect", { betweenMs: [10, 50] });
        return andThen(loseConnection(client, context), (next) => {
          const told: Step = isExpired && next.session !== null ? expireSession(next, context) : [next];
          return andThen(told, (now) => [now, cancelTimer("patience"), again]);
        });
      },

      Response(client, { connection, id, result }, context) {
        const asked = client.pending.find((one) => one.id === id);
        if (connection !== client.connection || !asked) return [client];
        const pending = client.pending.filter((one) => one !== asked);
        const { operation, isLast } = asked;
        const watch = isRead(operation) && operation.watch ? watchOf(operation, result, result.zxid) : null;
        const next = { ...client, pending, seen: result.zxid, watches: withWatch(client.watches, watch) };
        return andThen<Client, Step[1]>([next, complete(id, "ok", result)], (now) =>
          isLast ? notify(now, { type: "result", operation, result }, context) : [now],
        );
      },

      Event(client, { connection, zxid, path, event }, context) {
        if (connection !== client.connection) return [client];
        const isFired = ({ path: at, on }: Watch) =>
          at === path && (event === "deleted" || (event === "children changed") === (on === "children"));
        const watches = client.watches.filter((watch) => !isFired(watch));
        const asked = client.asked + 1;
        const id = `${context.self}-${asked}`;
        const told: Step = [
          { ...client, asked, watches, seen: zxid },
          invoke(id, { f: "event", path, event }), // records in the history when the client got the event
          complete(id, "ok", { zxid }),
        ];
        return andThen(told, (next) => notify(next, { type: "event", path, event }, context));
      },

      Alive: (client, { connection }) => (connection === client.connection ? [client, patience] : [client]),
    },

    onTimer: {
      alive: (client, context) => [
        client,
        send(serverOf(client, context), { type: "Alive", connection: client.connection }),
        alive,
      ],
      patience: (client, context) =>
        andThen(loseConnection(client, context), (next) => connect(next, context)),
      reconnect: connect,
      awake: (client, context) => notify(client, { type: "awake" }, context),
      gone: (client) => [
        { ...client, connection: -1, isConnected: false, pending: [] }, // matches no connection, so it ignores all messages
        ...client.pending.map(({ id }) => complete(id, "info", null)),
        ...(["alive", "patience", "reconnect", "awake"] as const).map((timer) => cancelTimer(timer)),
      ],
    },
  });

  return cleverClients({ clients, protocol });
}
