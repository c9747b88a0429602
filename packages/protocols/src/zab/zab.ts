/**
 * Zab — Junqueira, Reed and Serafini, "Zab: High-performance broadcast for primary-backup systems", DSN 2011. One server, the
 * primary, executes requests and broadcasts the resulting changes of the state. A change is valid only after all changes before
 * it, so a new primary first completes the broadcasts of the previous one.
 * Left out: observers, changes of the cluster, servers with weights, and detection of duplicate requests: a repeated request is
 * broadcast again. Links must keep the order of messages and lose none while a connection lasts, as TCP does. A server detects a
 * gap between proposals, but not the loss of an acknowledgement or of the last message.
 * Departs from the paper as ZooKeeper does: the election chooses a leader with the most recent history, so followers do not send
 * theirs, and the leader sends each follower only the difference (DIFF, TRUNC, SNAP). The primary writes a transaction to disk
 * before it proposes it; ZooKeeper does both at the same time.
 */
import { defineProtocol, isMajority } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { benignFaults, connections } from "../shared/assumptions.ts";
import { broadcast as broadcastPhase, propose } from "./broadcast.ts";
import { discovery } from "./discovery.ts";
import { beginElection, election, notification } from "./election.ts";
import { differenceTo, isMoreRecent } from "./history.ts";
import { zabOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import {
  type Application,
  broadcast,
  type Durable,
  initialState,
  type Message,
  type Options,
  type Rules,
  send,
  setTimer,
  type State,
  stateFromDisk,
  sync,
  type Timer,
  type Zab,
} from "./state.ts";
import { synchronization } from "./synchronization.ts";
import { view } from "./view.ts";

export const standardRules: Rules = {
  isQuorum: isMajority,
  mayPromise: (epoch, accepted) => epoch > accepted,
  givesWay: (own, other) => isMoreRecent(other, own),
  looksAhead: true,
  differenceTo,
  keeps: ({ acceptedEpoch, currentEpoch, history }) => ({ acceptedEpoch, currentEpoch, history }),
  waitsForDisk: true,
  look: beginElection,
};

/** The simplest application: the list of all delivered changes, in order. */
export const sequence: Application = {
  initial: [],
  execute: (_, operation) => operation,
  apply: (state, change) => [...(state as readonly unknown[]), change],
};

export const standard: Options = {
  application: sequence,
  heartbeatMs: 50,
  patienceMs: 200,
  settleMs: 50,
  logLength: 100,
};

/**
 * The Zab protocol. It needs links that deliver in order.
 *
 * @example
 * simulate(zab(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 5 }), links: links({ fifo: true }) }),
 *   workload: closedLoop({ clients: 2, operations: 2, mix: [{ operation: "something" }], retries: 5 }),
 *   until: { timeMs: 2_000 },
 * }).history;
 */
export function zab(given: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("zab", rules, standardRules);
  const options: Options = { ...standard, ...checkedOptions("zab", given, zabOptions) };
  const self: Zab = {
    options,
    rules,
    look: (state, context) => rules.look(self, state, context),
    onceOnDisk: (effects) => (rules.waitsForDisk ? [sync(), ...effects] : effects),
  };
  const { settled, ...elections } = election(self);

  return defineProtocol<State, Message, Timer>({
    name: "Zab",
    view,
    assumes: { ...benignFaults, ...connections },

    init: (context) => self.look(initialState(options.application), context),

    /** Any server accepts requests, and the primary executes them. */
    onRequest(state, { id, operation }, context) {
      const { role } = state;
      if (role.is === "following") return [state, send(role.leader, { type: "Forward", id, operation })];
      return propose(self, state, { id, operation }, context);
    },

    onMessage: {
      ...elections,
      ...discovery(self),
      ...synchronization(self),
      ...broadcastPhase(self),
      Ping(state, _, { from }) {
        const { role } = state;
        if (role.is !== "following" || role.leader !== from) return [state];
        const patience = setTimer("patience", { afterMs: options.patienceMs });
        return [state, send(from, { type: "Pong" }), ...(role.phase === "broadcast" ? [patience] : [])];
      },
      Pong(state, _, { from }) {
        const { role } = state;
        if (role.is !== "leading" || role.heard.includes(from)) return [state];
        return [{ ...state, role: { ...role, heard: [...role.heard, from].sort() } }];
      },
    },

    onTimer: {
      settled,
      again(state, { peers }) {
        const { role, acceptedEpoch: epoch } = state;
        const [again, said] =
          role.is === "looking"
            ? [options.patienceMs, broadcast(peers, notification(state))]
            : role.is === "following" && role.phase === "discovery"
              ? [options.heartbeatMs, [send(role.leader, { type: "CEpoch", epoch })]]
              : [0, []];
        return said.length === 0 ? [state] : [state, ...said, setTimer("again", { afterMs: again })];
      },
      patience(state, context) {
        const { role, acceptedEpoch } = state;
        if (role.is === "looking") return [state];
        // A server that has promised a later epoch answers heartbeats, but cannot follow.
        const isHeard =
          role.is === "leading" &&
          role.phase === "broadcast" &&
          rules.isQuorum(
            [context.self, ...role.heard.filter((node) => role.epochs[node]! <= acceptedEpoch)],
            context.cluster,
          );
        if (!isHeard) return self.look(state, context);
        return [
          { ...state, role: { ...role, heard: [] } },
          setTimer("patience", { afterMs: options.patienceMs }),
        ];
      },
      heartbeat(state) {
        const { role } = state;
        if (role.is !== "leading") return [state];
        return [
          state,
          ...broadcast(Object.keys(role.epochs), { type: "Ping" }),
          setTimer("heartbeat", { afterMs: options.heartbeatMs }),
        ];
      },
    },

    durable: rules.keeps,
    onRestart: (durable: Durable, context) => self.look(stateFromDisk(durable), context),

    ...properties,
  });
}
