/**
 * Phase 3, broadcast: the leader turns each request into a change and proposes it; once a quorum has it on disk, all servers
 * deliver it, in the order of zxids. Messages arrive in order, so an Ack or a Commit also counts for all earlier transactions.
 */
import type { Context, MessageContext, NodeId } from "@lightcone/simulation";
import { between, compacted, lastOf, type Transaction } from "./history.ts";
import {
  type Asked,
  broadcast as toEach,
  type Effects,
  type Of,
  reply,
  send,
  type State,
  type Step,
  type Zab,
} from "./state.ts";
import { isAfter, isSame, next as nextZxid, type Zxid } from "./zxid.ts";

/** A message from a single server to itself, which says that its history is on disk. */
export const ackToItself = ({ currentEpoch: epoch, history }: State, { self }: Context): Effects[number] =>
  send(self, { type: "Ack", epoch, zxid: lastOf(history) });

/** The primary executes a request in the state after all proposed changes, delivered or not. */
export function propose(zab: Zab, state: State, { id, operation }: Asked, context: Context): Step {
  const { role, history, currentEpoch, delivered } = state;
  if (role.is !== "leading" || role.phase !== "broadcast") return [state];
  const { application } = zab.options;
  const zxid = nextZxid(lastOf(history), currentEpoch);
  const outstanding = zab.rules.looksAhead ? between(history, delivered, lastOf(history)) : [];
  const now = outstanding.reduce((after, { change }) => application.apply(after, change), state.application);
  const transaction: Transaction = { zxid, id, change: application.execute(now, operation, zxid) };
  const next = append(zab, state, transaction);
  const isAlone = zab.rules.isQuorum([context.self], context.cluster);
  return [
    next,
    ...zab.onceOnDisk([
      ...toEach(Object.keys(role.followers), { type: "Propose", transaction }),
      ...(isAlone ? [ackToItself(next, context)] : []),
    ]),
  ];
}

/** Appends a transaction. If the log has become too long, a snapshot replaces the delivered ones first. */
function append({ options }: Zab, state: State, transaction: Transaction): State {
  const { delivered, application } = state;
  const old = state.history.log.filter(({ zxid }) => !isAfter(zxid, delivered)).length;
  const { snapshot, log } =
    old < options.logLength
      ? state.history
      : compacted(state.history, { zxid: delivered, state: application });
  return { ...state, history: { snapshot, log: [...log, transaction] } };
}

/** Applies all transactions up to `upTo`. The primary also answers the requests of its own epoch. */
export function deliver({ options }: Zab, state: State, upTo: Zxid): Step {
  const transactions = between(state.history, state.delivered, upTo);
  if (transactions.length === 0) return [state];
  const application = transactions.reduce(
    (after, { change }) => options.application.apply(after, change),
    state.application,
  );
  const answered =
    state.role.is === "leading" ? transactions.filter(({ zxid }) => zxid[0] === state.currentEpoch) : [];
  return [
    { ...state, application, delivered: transactions.at(-1)!.zxid },
    ...answered.map(({ id, zxid }) => reply(id, zxid)),
  ];
}

/**
 * The leader delivers the transactions that a quorum has, and sends a Commit to its followers. A new follower (`isNew`) gets one
 * in any case.
 */
export function commit(zab: Zab, state: State, context: Context, isNew: boolean): Step {
  const { role, history, delivered } = state;
  if (role.is !== "leading") return [state];
  const { rules } = zab;
  const { followers } = role;
  const all = Object.keys(followers).filter((node) => followers[node]!.acked);
  const whoHas = (zxid: Zxid) => [
    context.self,
    ...all.filter((node) => !isAfter(zxid, followers[node]!.acked!)),
  ];
  const tell = (to: readonly NodeId[], zxid: Zxid): Effects => toEach(to, { type: "Commit", zxid });
  if (role.phase === "synchronization") {
    if (!rules.isQuorum(whoHas(lastOf(history)), context.cluster)) return [state];
    const established: State = { ...state, role: { ...role, phase: "broadcast" } };
    const [next, ...answers] = deliver(zab, established, lastOf(history));
    return [next, ...tell(all, next.delivered), ...answers];
  }
  const committed =
    history.log.findLast(({ zxid }) => rules.isQuorum(whoHas(zxid), context.cluster))?.zxid ?? delivered;
  const [next, ...answers] = deliver(zab, state, committed);
  const hasCommitted = !isSame(next.delivered, delivered);
  return [
    next,
    ...tell(hasCommitted ? all : isNew ? [(context as MessageContext).from] : [], next.delivered),
    ...answers,
  ];
}

export const broadcast = (zab: Zab) => ({
  Forward: (state: State, asked: Of<"Forward">, context: MessageContext): Step =>
    propose(zab, state, asked, context),

  Propose(state: State, { transaction }: Of<"Propose">, context: MessageContext): Step {
    const { role, history, currentEpoch } = state;
    if (role.is !== "following" || role.leader !== context.from || role.phase === "discovery") return [state];
    if (!isSame(transaction.zxid, nextZxid(lastOf(history), currentEpoch))) return zab.look(state, context);
    const next = append(zab, state, transaction);
    const ack = send(context.from, { type: "Ack", epoch: currentEpoch, zxid: transaction.zxid });
    return [next, ...zab.onceOnDisk([ack])];
  },

  Commit(state: State, { zxid }: Of<"Commit">, { from }: MessageContext): Step {
    const { role } = state;
    if (role.is !== "following" || role.leader !== from || role.phase === "discovery") return [state];
    const serving: State =
      role.phase === "broadcast" ? state : { ...state, role: { ...role, phase: "broadcast" } };
    return deliver(zab, serving, zxid);
  },
});
