/**
 * ZooKeeper — Hunt, Konar, Junqueira and Reed, "ZooKeeper: Wait-free coordination for Internet-scale systems", USENIX ATC 2010. A
 * tree of small znodes, replicated on every server. Writes go through Zab; the server that receives a read answers it.
 * Left out: access control, quotas, observers, changes of the ensemble, containers and znodes with a time to live, persistent and
 * recursive watches, local sessions, clients that close their session themselves, limits on session timeouts, read-only servers
 * without a quorum.
 * Departs from ZooKeeper: `sync` always commits its own transaction, as the paper requires if the leader may have been deposed;
 * ZooKeeper relies on its timeouts instead. A write on a client's old connection is refused only after a write on the new one,
 * while ZooKeeper asks the leader at each new connection. A snapshot has the tree of one moment and is not fuzzy (§4.3).
 */
import { type Context, defineProtocol, type RequestContext } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { andThen } from "../shared/and-then.ts";
import { between, lastOf } from "../zab/history.ts";
import {
  type Application,
  type Options as ZabsOptions,
  type Rules as ZabRules,
  type State,
  type Step as ZabsStep,
  zab,
  standardRules as zabRules,
  type Zxid,
} from "../zab/index.ts";
import { isAfter } from "../zab/zxid.ts";
import { type Asking, execute } from "./execute.ts";
import { isRead } from "./operations.ts";
import { zookeeperOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import { acceptRequest, announce, syncUpTo } from "./serve.ts";
import {
  type Connection,
  type Core,
  isPrimary,
  isServing,
  type Message,
  type Rules,
  send,
  type Server,
  type Step,
  type Timer,
  treeIn,
} from "./server.ts";
import { closeConnections, newTimers, sessionsOf } from "./sessions.ts";
import { apply, type Change, type Tree, treeOf } from "./tree.ts";
import { view } from "./view.ts";

export const standardRules: Rules = {
  mayConnect: (delivered, seen) => !isAfter(seen, delivered),
  readsWait: true,
  watchesFirst: true,
  syncCommits: true,
};

export type Options = Partial<Omit<ZabsOptions, "application">> & {
  /** The initial znodes, by path. */
  readonly znodes?: Parameters<typeof treeOf>[0];
};

type Lifted<Handlers> = {
  readonly [Name in keyof Handlers]: Handlers[Name] extends (state: State, ...given: infer Given) => ZabsStep
    ? (server: Server, ...given: Given) => Step
    : never;
};

/**
 * The ZooKeeper service on top of Zab. `sessions` makes its clients.
 *
 * @example
 * const _program = script({ operations: 1, operation: () => ({ f: "create", path: "/jobs", data: null }) });
 * simulate(zookeeper({ znodes: {} }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 5 }), links: links({ fifo: true }) }),
 *   workload: sessions({ clients: 1, program: _program }),
 *   until: { timeMs: 2_000 },
 * }).history;
 */
export function zookeeper(options: Options = {}, rules: Rules = standardRules, below: ZabRules = zabRules) {
  checkRules("zookeeper", rules, standardRules);
  const { znodes = {}, ...given } = checkedOptions("zookeeper", options, zookeeperOptions);
  const application: Application = {
    initial: treeOf(znodes),
    execute: (tree, asking, zxid) => execute(tree as Tree, asking as Asking, zxid),
    apply: (tree, change) => apply(tree as Tree, change as Change),
  };
  const broadcast = zab({ ...given, application }, below);

  /** Continues after a step of Zab: tells the clients about new transactions, in order, or closes their connections. */
  function afterZab(before: Server, [state, ...effects]: ZabsStep): Step {
    const server = "connections" in state ? (state as Server) : { ...before, ...state }; // Zab copies unknown fields
    const own = effects.filter(({ type }) => type !== "reply"); // a client gets its answer from the server that it asked
    if (!isServing(state)) return andThen<Server, Step[1]>([server, ...own], closeConnections);
    const fresh = between(state.history, before.delivered, state.delivered);
    let tree = treeIn(before);
    let step: Step = [server, ...own];
    for (const transaction of fresh) {
      tree = apply(tree, transaction.change as Change);
      const moment = { tree, zxid: transaction.zxid };
      step = andThen(step, (next) => announce(rules, next, transaction, moment));
    }
    return andThen(step, (next) => [next, ...newTimers(before, next)]);
  }

  const lifted = <Handlers extends object>(handlers: Handlers) =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handle]) => [
        name,
        (server: Server, ...given: unknown[]) =>
          afterZab(server, (handle as (...given: unknown[]) => ZabsStep)(server, ...given)),
      ]),
    ) as unknown as Lifted<Handlers>;

  const submit: Core["submit"] = (server, id, { session, connection }, operation, context) => {
    if (operation.f === "sync" && !rules.syncCommits)
      return server.role.is === "following"
        ? [server, send(server.role.leader, { type: "Sync", id })]
        : synced(server, id, lastOf(server.history));
    const asking: Asking = { session, connection, operation };
    return afterZab(server, broadcast.onRequest!(server, { id, operation: asking }, requestContext(context)));
  };

  /** The leader has answered a sync: it ends once this server has delivered all transactions up to `upTo`. */
  function synced(server: Server, id: string, upTo: Zxid): Step {
    const now = { tree: treeIn(server), zxid: server.delivered };
    const isAsked = ({ waiting }: Connection) => waiting.some((one) => one.id === id);
    const asked = Object.entries(server.connections).find(([, connection]) => isAsked(connection));
    if (!asked) return [server];
    const [client, connection] = asked;
    const [next, ...told] = syncUpTo(connection, id, upTo, now);
    const connections = { ...server.connections, [client]: next };
    return [{ ...server, connections }, ...told.map((message) => send(client, message))];
  }

  const { end, ...sessions } = sessionsOf({ rules, submit });

  return defineProtocol<Server, Message, Timer>({
    name: "ZooKeeper",
    view,
    assumes: { ...broadcast.assumes },

    init: (context) => withoutConnections(broadcast.init(context)),

    onMessage: {
      ...lifted(broadcast.onMessage),
      ...sessions,

      Request(server, { connection, id, operation }, context) {
        const { from: client } = context;
        const known = server.connections[client];
        if (known?.connection !== connection)
          return [server, send(client, { type: "Closed", connection, isExpired: false })];
        const now = { tree: treeIn(server), zxid: server.delivered };
        const [next, ...told] = acceptRequest(rules, known, { id, operation }, now);
        const taken: Step = [
          { ...server, connections: { ...server.connections, [client]: next } },
          ...told.map((message) => send(client, message)),
        ];
        return andThen(taken, (after) =>
          isRead(operation) ? [after] : submit(after, id, known, operation, context),
        );
      },
      Sync: (server, { id }, { from }) =>
        isPrimary(server)
          ? [server, send(from, { type: "Synced", id, upTo: lastOf(server.history) })]
          : [server],
      Synced: (server, { id, upTo }) => synced(server, id, upTo),

      // These messages are for clients.
      Connected: (server) => [server],
      Closed: (server) => [server],
      Response: (server) => [server],
      Event: (server) => [server],
    },

    onTimer: { ...lifted(broadcast.onTimer), session: end },

    durable: broadcast.durable!,
    onRestart: (durable, context) => withoutConnections(broadcast.onRestart!(durable, context)),

    ...properties,
  });
}

const withoutConnections = ([state, ...effects]: ZabsStep): Step => [
  { ...state, connections: {} },
  ...effects,
];

/** The context of a request, without its client, which Zab does not need. */
const requestContext = (context: Context): RequestContext => ({
  self: context.self,
  peers: context.peers,
  cluster: context.cluster,
  neighbors: context.neighbors,
  sign: context.sign,
  client: "",
  get clock() {
    return context.clock;
  },
  get interval() {
    return context.interval;
  },
});
