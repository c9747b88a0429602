/**
 * etcd: a key-value store on top of Raft, with revisions, transactions, leases, watches, and reads that are either
 * linearizable or fast.
 * Source: etcd's documentation, version 3.5 ("Data model", "etcd API", "Tuning"); the defaults are etcd's.
 * Left out: ranges of keys, authentication, quotas, the minimum time of a lease, followers that answer linearizable reads
 * themselves, and errors for requests that wait too long or across a change of leader.
 * Departures: a request repeated with the same id is performed only once, whereas an etcd client that gets no answer
 * cannot know whether its request was performed. A membership change takes effect as soon as it is in a server's log
 * (Raft's rule), not when it is applied.
 */
import {
  type Context,
  defineProtocol,
  type Request,
  type RequestContext,
  type TimerContext,
} from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { type Message, type Options, raft } from "../raft/index.ts";
import { isAdministration } from "../raft/membership.ts";
import { standard as raftsStandard } from "../raft/raft.ts";
import { andThen } from "../shared/and-then.ts";
import {
  isEnding,
  isFromLease,
  isGranted,
  leaseClient,
  type LeaseClock,
  newToLeader,
  timekeeper,
} from "./leases.ts";
import { apply, machine } from "./machine.ts";
import type { Operation } from "./operations.ts";
import { etcdOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import {
  type Lifted,
  type RaftStep,
  type Rules,
  type Server,
  type Step,
  storeOf,
  type Timer,
} from "./server.ts";
import { storeView } from "./view.ts";
import { answerWatches, changesSince } from "./watches.ts";
import { abandon, accept, answerWrites, hold, holdMs, isAppliedWrite } from "./writes.ts";

export const standard: Partial<Options> = {
  machine,
  heartbeatMs: 100,
  electionMs: [1_000, 2_000],
  preVote: true,
  checkQuorum: true,
};

export const standardRules: Rules = {
  timed: newToLeader,
  endsByLog: true,
  watched: changesSince,
  logged: (_, operation) => operation,
};

export type EtcdOptions = Omit<Options, "machine"> & {
  /** The clock by which a leader measures leases: monotonic (the default), or the system clock, which may jump. */
  readonly leaseClock: LeaseClock;
};

/**
 * The etcd store, replicated with Raft.
 *
 * @example
 * simulate(etcd(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: closedLoop({
 *     clients: 1,
 *     operations: 2,
 *     retries: 9,
 *     mix: [{ operation: (n: number) => (n === 1 ? { f: "put", key: "x", value: 1 } : { f: "get", key: "x" }) }],
 *   }),
 *   until: { timeMs: 4_000 },
 * }).history;
 */
export function etcd(options: Partial<EtcdOptions> = {}, rules: Rules = standardRules) {
  checkRules("etcd", rules, standardRules);
  const { leaseClock = "monotonic", ...given } = checkedOptions("etcd", options, etcdOptions);
  const core = raft({ ...standard, ...given });
  const { reads, electionMs } = { ...raftsStandard, ...standard, ...given };
  const leases = timekeeper(leaseClock);

  /** Adds the consequences of a Raft step for leases, writes and watches. */
  const after = (before: Server, [state, ...effects]: RaftStep, context: Context): Step => {
    const server = state as Server; // Raft keeps the fields that it does not know
    const told = effects.filter(
      (effect) => effect.type !== "reply" || !(isFromLease(effect.id) || isAppliedWrite(server, effect.id)),
    );
    const timed = rules
      .timed(before, server)
      .reduce<Step>(
        (step, lease) => andThen(step, (next) => leases.begin(next, lease, context)),
        [server, ...told],
      );
    const answered = andThen(andThen(timed, answerWrites), (next) => answerWatches(rules, next));
    const hasCommitted = server.leading !== null && server.commitIndex > before.commitIndex;
    const announced = hasCommitted ? andThen(answered, (next) => announce(next, context)) : answered;
    return andThen(announced, (next) => release(next, context));
  };

  /** A leader reports a new commit index at once, in an early heartbeat, because followers wait for it to answer. */
  const announce = (server: Server, context: Context): Step =>
    after(server, core.onTimer.heartbeat(server, context as TimerContext), context);

  /** Passes on the held writes, if the server knows a leader. Each one's step releases the next. */
  const release = (server: Server, context: Context): Step => {
    const write = server.leader === null ? undefined : server.writes.find(({ held }) => held !== null);
    if (!write) return [server];
    const { id, client, held } = write;
    return pass(accept(server, id, client), { id, operation: held }, withClient(context, client));
  };

  /** Whether a request goes through the log to the store. */
  const isWrite = (operation: unknown): boolean => {
    const kind = machine.readOf(operation);
    return (
      !isAdministration(operation) && (kind === "no read" || (kind === "linearizable" && reads === "log"))
    );
  };

  /** Passes a client's request to Raft. */
  const pass = (server: Server, { id, operation }: Request, context: RequestContext): Step =>
    serve(server, operation as Operation, context, (logged) =>
      core.onRequest!(server, { id, operation: logged }, context),
    );

  /** Wraps Raft's handlers, so that `after` follows each of their steps. */
  const lifted = <Handlers extends object>(handlers: Handlers) =>
    Object.fromEntries(
      Object.entries(handlers).map(([name, handle]) => [
        name,
        (server: Server, ...given: unknown[]) =>
          after(
            server,
            (handle as (...given: unknown[]) => RaftStep)(server, ...given),
            given.at(-1) as Context,
          ),
      ]),
    ) as unknown as Lifted<Handlers>;

  /** Handles a request from a client or another server. `ask` passes it to Raft. */
  const serve = (
    server: Server,
    operation: Operation,
    context: Context,
    ask: (logged: Operation) => RaftStep,
  ): Step => {
    if (operation.f !== "keep alive" || !server.leading)
      return after(server, ask(rules.logged(storeOf(server), operation)), context);
    const { lease } = operation;
    if (isEnding(server, lease)) return [server]; // too late to extend it; the client will retry
    return andThen(after(server, ask(operation), context), (next) => renewed(next, String(lease), context));
  };

  const renewed = (server: Server, lease: string, context: Context): Step =>
    isGranted(server, lease) ? leases.begin(server, lease, context) : [server];

  /** Ends a lease, by proposing a log entry as for a client's request. */
  const revoke = (server: Server, lease: string, context: Context): Step => {
    const { client, id } = leaseClient(lease);
    const request = { id, operation: { f: "revoke", lease: Number(lease) } };
    const asked = after(server, core.onRequest!(server, request, withClient(context, client)), context);
    return andThen(asked, (next) => renewed(next, lease, context)); // retry later, in case the entry is lost
  };

  return defineProtocol<Server, Message, Timer>({
    name: "etcd",
    view: (server, context) => ({ ...core.view!(server, context), store: storeView(storeOf(server)) }),
    label: core.label!,
    assumes: { ...core.assumes },

    init: (context) => begin(core.init(context)),

    onRequest(before, { id, operation }, context) {
      const { client } = context;
      const server = abandon(before, (write) => write.client === client); // its client has stopped waiting
      const asked = operation as Operation;
      if (asked.f === "watch")
        return answerWatches(rules, { ...server, watches: [...server.watches, { id, from: asked.from }] });
      if (!isWrite(asked)) return pass(server, { id, operation }, context);
      if (server.leader === null) return hold(server, id, client, asked, holdMs(electionMs[0]));
      return pass(accept(server, id, client), { id, operation }, context);
    },

    onMessage: {
      ...lifted(core.onMessage),
      Forward: (server, message, context) =>
        serve(server, message.operation as Operation, context, (operation) =>
          core.onMessage.Forward(server, { ...message, operation }, context),
        ),
    },

    onTimer: {
      ...lifted(core.onTimer),
      held: (server, { key }) => [abandon(server, ({ id }) => id === key)],
      lease(server, context) {
        const { key } = context;
        if (!isGranted(server, key)) return [server];
        if (rules.endsByLog && !server.leading) return [server];
        const waiting = leases.wait(server, key, context);
        if (waiting) return waiting;
        if (rules.endsByLog) return revoke(server, key, context);
        return [{ ...server, machine: apply(storeOf(server), { f: "revoke", lease: Number(key) })[0] }];
      },
    },

    durable: core.durable!,
    onRestart: (durable, context) => begin(core.onRestart!(durable, context)),

    ...properties,
  });
}

/** A context for a request that the server makes itself. A spread alone would lose the clock, which is a getter. */
const withClient = (context: Context, client: string): RequestContext => ({
  ...context,
  client,
  get clock() {
    return context.clock;
  },
  get interval() {
    return context.interval;
  },
});

const begin = ([state, ...effects]: RaftStep): Step => [{ ...state, watches: [], writes: [] }, ...effects];
