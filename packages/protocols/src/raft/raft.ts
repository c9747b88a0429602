/**
 * Raft — Ongaro & Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014 (extended version); Ongaro,
 * "Consensus: bridging theory and practice", Stanford 2014. A replicated log with one leader per term, and a state machine on
 * each server that applies it.
 * Left out: snapshots in pieces, batching by time, reads at followers, flow control; several requests of one client at a time,
 * and sessions that expire (thesis, §6.3); a leader that sends entries while its own disk still writes them (§10.2.1); rounds in
 * which a new server catches up before it votes (§4.2.1): ask for it as a learner first.
 * Departs from the paper: RPCs are messages, and their replies may be lost; a server forwards requests to the leader it knows;
 * servers that hear from a leader refuse to vote (§6) only with CheckQuorum or leases, and without these a removed server can
 * depose leaders. A transfer of leadership is answered when it begins and is not an entry of the log, so a late copy of the
 * request starts it again.
 */
import { type Context, defineProtocol, type RequestContext, type Request } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { driftWithin, noJumps } from "../shared/timing-assumptions.ts";
import { andThen } from "../shared/and-then.ts";
import { isDone } from "./apply.ts";
import { election, isUpToDate, timeOut } from "./election.ts";
import { electionTimer, keepLease } from "./follower.ts";
import { guardedRules } from "./guarded-rules.ts";
import { checkLeadership, sendHeartbeats } from "./leadership.ts";
import { merge } from "./log.ts";
import { administer, isAdministration, mayReconfigure } from "./membership.ts";
import { type Message, reply, send, sync, type Timer } from "./messages.ts";
import { raftOptions } from "./option-rules.ts";
import { explain } from "./explain.ts";
import { properties } from "./properties.ts";
import { confirm, read } from "./reads.ts";
import { advanceCommit, ownLogWritten, replication } from "./replication.ts";
import { propose } from "./rounds.ts";
import {
  type Durable,
  initialState,
  type Options,
  type Raft,
  type Rules,
  type State,
  stateFromDisk,
  type Step,
} from "./state.ts";
import { register } from "./register.ts";
import { label, view } from "./view.ts";

export const standardRules: Rules = {
  isUpToDate,
  mayVote: (votedFor, candidate) => votedFor === null || votedFor === candidate,
  mayCommit: (entryTerm, term) => entryTerm === term,
  merge,
  toCommit: Math.min,
  stepsDown: (heardTerm, { term }) => heardTerm > term,
  isDone,
  snapshot: (made) => made,
  mayReconfigure,
  keeps: ({ term, votedFor, log, snapshot }) => ({ term, votedFor, log, snapshot }),
  waitsForDisk: true,
  readsWait: true,
  readIndex: Math.max,
};

export const standard: Options = {
  machine: register,
  voters: null,
  electionMs: [150, 300],
  heartbeatMs: 50,
  preVote: false,
  checkQuorum: false,
  noop: true,
  reads: "readIndex",
  rho: 0,
  batch: 100,
  compactAfter: null,
};

/**
 * The Raft protocol. Without options, it replicates one register.
 *
 * @example
 * simulate(raft(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: closedLoop({
 *     clients: 1,
 *     operations: 2,
 *     retries: 9,
 *     mix: [{ operation: (n: number) => (n === 1 ? { f: "write", value: "x" } : { f: "read" }) }],
 *   }),
 *   until: { timeMs: 500 },
 * });
 */
export function raft(chosen: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("raft", rules, standardRules);
  const given = checkedOptions("raft", chosen, raftOptions);
  // Leases work only if servers that hear from a leader refuse to vote, so they turn CheckQuorum on by default.
  const options: Options = { ...standard, checkQuorum: given.reads === "lease", ...given };
  const self: Raft = {
    options,
    rules: guardedRules(rules),
    onceOnDisk: (effects) => (rules.waitsForDisk ? [sync(), ...effects] : effects),
  };

  /** A leader handles the request; any other server forwards it to the leader, if it knows one. */
  function serve(state: State, { id, operation }: Request, client: string, context: Context): Step {
    const { machine } = options;
    const isRead = isAdministration(operation) ? "no read" : machine.readOf(operation);
    if (isRead === "stale") return [state, reply(id, machine.apply(state.machine, operation)[1])];
    if (!state.leading)
      return state.leader === null
        ? [state] // the client will ask again
        : [state, send(state.leader, { type: "Forward", id, client, operation })];
    if (isAdministration(operation)) return administer(self, state, { id, client }, operation, context);
    if (isRead === "linearizable" && options.reads !== "log")
      return read(self, state, id, operation, context);
    if (state.leading.transfersTo !== null) return [state];
    return propose(self, state, { type: "Operation", id, client, operation }, context);
  }

  /** Handles a request. A leader that is the only voter can commit and answer at once. */
  const served = (state: State, request: Request, client: string, context: Context): Step =>
    andThen(serve(state, request, client, context), (after) =>
      andThen(advanceCommit(self, after, context), (committed) => confirm(self, committed, context)),
    );

  return defineProtocol<State, Message, Timer>({
    name: "Raft",
    view,
    label,
    assumes: {
      ...benignFaults,
      ...(options.reads === "lease" && { ...driftWithin(options.rho), ...noJumps }),
    },

    init: ({ cluster }) => [initialState(options.voters ?? cluster, options.machine), electionTimer(self)],

    onRequest: (state, request, context: RequestContext) => served(state, request, context.client, context),

    onMessage: {
      ...election(self),
      ...replication(self),
      Forward: (state, { client, ...request }, context) =>
        state.leading ? served(state, request, client, context) : [state],
    },

    onTimer: {
      election: (state, context) =>
        state.leading ? checkLeadership(self, state, context) : timeOut(self, state, context),
      heartbeat: (state, context) => sendHeartbeats(self, state, context),
      quiet: (state) => [{ ...state, hears: false }],
      written: (state, context) => ownLogWritten(self, state, context),
    },

    durable: rules.keeps,
    onRestart: (durable: Durable) =>
      andThen([stateFromDisk(durable), electionTimer(self)], (state) => keepLease(self, state)),

    ...properties,
    explain,
  });
}
