/**
 * Multi-Paxos: one Paxos for each slot of a common order of commands, with a leader that runs phase 1 for all slots at
 * once.
 * Paper: Lamport, "Paxos made simple", ACM SIGACT News 32(4), 2001, §3. The roles are those of van Renesse &
 * Altinbuken, "Paxos made moderately complex", ACM Computing Surveys 47(3), 2015.
 * Left out: leases, snapshots in several parts, and discarding old results.
 * Departures: every node is a replica; the members of a configuration are also acceptors, and can lead. Messages of a
 * node to itself take effect at once. The leader's next message tells the others what was chosen. A leader that learns
 * of a new configuration prepares again, in the old and the new one.
 */
import {
  type Context,
  defineProtocol,
  isMajority,
  type Request,
  type RequestContext,
} from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { proposerOf } from "../paxos/ballot.ts";
import { register } from "../raft/register.ts";
import { benignFaults } from "../shared/assumptions.ts";
import { acceptor, patience } from "./acceptor.ts";
import { isConfigure, isQuorumOf, membersAt } from "./configuration.ts";
import { isUnderWay, leader, proposeNext, runOutOfPatience, sendHeartbeats, toFinish } from "./leader.ts";
import { multiPaxosOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import { replica } from "./replica.ts";
import {
  type Durable,
  firstReplica,
  type Message,
  type MultiPaxos,
  type Options,
  recovered,
  refuse,
  reply,
  type Rules,
  send,
  type State,
  type Step,
  sync,
  type Timer,
} from "./state.ts";
import { label, view } from "./view.ts";

export const standardRules: Rules = {
  mayPromise: (ballot, promised) => ballot > promised,
  mayAccept: (ballot, promised) => ballot >= promised,
  toFinish,
  isQuorum: { toPrepare: isMajority, toAccept: isMajority },
  isWhatWasChosen: (accepted, leaders) => accepted === leaders,
  isDone: (results, id) => id in results,
  rulesFrom: (slot, window) => slot + window,
  snapshot: (replica) => replica,
  keeps: ({ promised, accepted, snapshot }) => ({ promised, accepted, snapshot }),
  waitsForDisk: true,
};

export const standard: Options = {
  machine: register,
  members: null,
  window: 10,
  compactAfter: null,
  patienceMs: [150, 300],
  heartbeatMs: 50,
};

/**
 * The Multi-Paxos protocol, which replicates a state machine.
 *
 * @example
 * simulate(multiPaxos(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: closedLoop({
 *     clients: 1,
 *     operations: 2,
 *     retries: 9,
 *     mix: [{ operation: (n: number) => (n === 1 ? { f: "write", value: "x" } : { f: "read" }) }],
 *   }),
 *   until: { timeMs: 3_000 },
 * }).history;
 */
export function multiPaxos(given: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("multiPaxos", rules, standardRules);
  const options: Options = { ...standard, ...checkedOptions("multiPaxos", given, multiPaxosOptions) };
  const { machine } = options;
  const self: MultiPaxos = {
    options,
    rules,
    onceOnDisk: (effects) => (rules.waitsForDisk ? [sync(), ...effects] : effects),
  };

  /** The leader proposes the command. Any other node forwards it to the leader to which it has made its promise. */
  function serve(state: State, { id, operation }: Request, context: Context): Step {
    const { results, machine: value } = state.replica;
    if (isConfigure(operation) && operation.members.length === 0)
      return [state, refuse(id, "somebody must take part")];
    if (!isConfigure(operation) && machine.readOf(operation) === "stale")
      return [state, reply(id, machine.apply(value, operation)[1])];
    if (rules.isDone(results, id)) {
      const answer = [reply(id, results[id])];
      const isAlone = isQuorumOf(
        membersAt(state.replica, state.replica.slot + 1),
        [context.self],
        rules.isQuorum.toAccept,
      );
      return [state, ...(isAlone ? self.onceOnDisk(answer) : answer)]; // with other members, the command is already on their disks
    }
    if (isUnderWay(state, id)) return [state];
    if (state.role.is === "leader")
      return proposeNext(self, state, { type: "Operation", id, operation }, context);
    const known = proposerOf(state.promised, context.cluster);
    return known === null || known === context.self
      ? [state] // the client will retry
      : [state, send(known, { type: "Forward", id, operation })];
  }

  return defineProtocol<State, Message, Timer>({
    name: "Multi-Paxos",
    view,
    label,
    assumes: benignFaults,

    init({ cluster }) {
      const snapshot = firstReplica(machine, options.members ?? cluster);
      return [recovered({ promised: 0, accepted: {}, snapshot }), patience(self)];
    },

    onRequest: (state, request, context: RequestContext) => serve(state, request, context),

    onMessage: {
      ...acceptor(self),
      ...leader(self),
      ...replica(self),
      Forward: (state, request, context) =>
        state.role.is === "leader" ? serve(state, request, context) : [state],
    },

    onTimer: {
      patience: (state, context) => runOutOfPatience(self, state, context),
      heartbeat: (state, context) => sendHeartbeats(self, state, context),
    },

    durable: rules.keeps,
    onRestart: (durable: Durable) => [recovered(durable), patience(self)],

    ...properties,
  });
}
