/**
 * Spanner — Corbett et al., "Spanner: Google's globally-distributed database", OSDI 2012 (and ACM TOCS 31(3), 2013), §2 to §4.
 * Keys are divided among Paxos groups. Timestamps from TrueTime make transactions externally consistent: a transaction that
 * begins after a commit gets a later timestamp.
 * Left out: directories and their movement, schema changes, LastTS for reads in one group, extending leases through writes,
 * leaders that abdicate, changes of a group's replicas, garbage collection of old versions, snapshots of the log.
 * Departs from the paper: each replica does the commit wait itself before it applies a commit; in the paper the leader delays the
 * commit for all of them. A replica that does not lead forwards requests to the leader.
 */
import { defineProtocol, type MessageContext, type NodeId } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { multiPaxos } from "../multi-paxos/index.ts";
import { proposerOf } from "../paxos/ballot.ts";
import { andThen } from "../shared/and-then.ts";
import { benignFaults } from "../shared/assumptions.ts";
import { cached } from "../shared/cached.ts";
import { clocksWithinBounds } from "../shared/timing-assumptions.ts";
import { election, requestVotes, startElection } from "./election.ts";
import {
  afterPaxos,
  apply,
  groupContext,
  isLeading,
  membersByNode,
  paxosMessages,
  type PaxosStep,
  type Spanner,
} from "./group.ts";
import { noLease, type Vote } from "./leases.ts";
import { spannerOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import { answer, promiseSafeTime } from "./reads.ts";
import { type Rules, standardRules } from "./rules.ts";
import {
  type Message,
  type Options,
  send,
  setTimer,
  standard,
  type State,
  type Step,
  type Timer,
  withNow,
} from "./state.ts";
import { empty } from "./store.ts";
import { transactions } from "./transactions.ts";
import { label, view } from "./view.ts";

/**
 * The Spanner database. Its nodes read their clocks as intervals of time.
 *
 * @example
 * import { trueTime } from "lightcone/simulation";
 *
 * simulate(spanner({ groups: 2 }), {
 *   nodes: 6,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 5 }), clocks: trueTime() }),
 *   workload: transactions({ clients: 1, operations: 1, mix: [{ f: "transaction", adds: { x: -1, y: 1 } }] }),
 *   until: { timeMs: 1_000 },
 * }).history;
 */
export function spanner(given: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("spanner", rules, standardRules);
  const options = { ...standard, ...checkedOptions("spanner", given, spannerOptions) };
  const { patienceMs, heartbeatMs } = options;
  const membersOfCluster = (cluster: readonly NodeId[]) => membersByNode(cluster, options.groups);
  const self: Spanner = {
    options,
    rules,
    paxos: multiPaxos({ patienceMs, heartbeatMs, machine: logMachine, window: 1_000_000 }),
    membersIn: cached(membersOfCluster),
    answer,
    finish: (...step) => leading.finish(...step),
  };
  const leading = transactions(self);
  const initialState = (paxos: State["paxos"]): State => ({
    now: { earliestMs: 0, latestMs: 0 },
    paxos,
    lease: noLease,
    lives: 1,
    saved: 0,
    store: empty,
    safeMs: 0,
    reads: [],
    lastMs: 0,
    since: 0,
    holding: {},
    waiting: [],
    prepared: {},
  });

  /** Stores TT.now() in the state before the handler runs. */
  const timed =
    <Asked>(handler: Handler<Asked>): Handler<Asked> =>
    (state, asked, context) =>
      handler(withNow(state, context.interval), asked, context);
  const atLeader = <Asked extends Message>(handler: Handler<Asked>) =>
    timed<Asked>((state, message, context) => {
      if (isLeading(state)) return handler(state, message, context);
      const known = proposerOf(state.paxos.promised, groupContext(self, context).cluster);
      return known === null || known === context.self ? [state] : [state, send(known, message)];
    });
  const timedAll = <Handlers extends Readonly<Record<string, Handler<never>>>>(handlers: Handlers) =>
    Object.fromEntries(Object.entries(handlers).map(([type, handler]) => [type, timed(handler)])) as Handlers;
  const ignored = (state: State): Step => [state];

  return defineProtocol<State, Message, Timer>({
    name: "Spanner",
    view,
    label,
    assumes: { ...benignFaults, ...clocksWithinBounds },

    /** The first replica of each group starts the first election. */
    init(context) {
      const inside = groupContext(self, context);
      const [paxos, patience] = self.paxos.init(inside);
      const isFirst = inside.cluster[0] === context.self;
      return [
        initialState(paxos),
        isFirst ? setTimer("patience", { betweenMs: [0, 5] }) : (patience as Step[1]),
      ];
    },

    onMessage: {
      ...timedAll(paxosMessages(self)),
      ...timedAll(election(self)),
      Read: atLeader(leading.Read),
      Commit: atLeader(leading.Commit),
      Release: atLeader(leading.Release),
      Prepared: atLeader(leading.Prepared),
      Outcome: atLeader(leading.Outcome),
      Inquire: timed((state, message, context) =>
        isLeading(state) ? leading.Inquire(state, message, context) : [state],
      ),
      ReadAt: timed((state, read) => answer(self, { ...state, reads: [...state.reads, read] })),
      Values: ignored, // this and the following messages are for clients
      Wounded: ignored,
      Committed: ignored,
      Aborted: ignored,
    },

    onTimer: {
      patience: (state, context) => startElection(self, withNow(state, context.interval), context),
      wait(state, context) {
        const saved = Math.max(state.saved, Number(context.key));
        return apply(self, { ...withNow(state, context.interval), saved }, context);
      },
      heartbeat(state, context) {
        const now = withNow(state, context.interval);
        const afterHeartbeat = self.paxos.onTimer.heartbeat(state.paxos, groupContext(self, context));
        return andThen<State, Step[1]>(afterPaxos(self, now, afterHeartbeat as PaxosStep, context), (next) =>
          next.paxos.role.is === "leader"
            ? andThen<State, Step[1]>(requestVotes(self, promiseSafeTime(next), context), (asked) =>
                isLeading(asked) ? leading.checkTimeouts(asked, context) : [asked],
              )
            : [next],
        );
      },
    },

    durable: ({ paxos, lease, lives }) => ({ paxos: self.paxos.durable!(paxos), vote: lease.vote, lives }),
    onRestart({ paxos, vote, lives }: Durable, context) {
      const [state, ...effects] = self.paxos.onRestart!(paxos as never, groupContext(self, context));
      return [
        { ...initialState(state), lease: { ...noLease, vote }, lives: lives + 1 },
        ...(effects as Step[1][]),
      ];
    },

    ...properties(options.groups),
  });
}

/**
 * A Paxos machine without effects: Spanner applies the log's records itself. Groups never change their members, so any number of
 * slots may be open.
 */
const logMachine = {
  initial: null,
  apply: (state: unknown) => [state, null] as const,
  readOf: () => "no read" as const,
};

type Handler<Asked> = (state: State, asked: Asked, context: MessageContext) => Step;
type Durable = { readonly paxos: unknown; readonly vote: Vote | null; readonly lives: number };
