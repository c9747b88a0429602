/**
 * The leader (Lamport, "Paxos made simple", 2001, §3). It prepares once, finishes the slots that earlier leaders left
 * open, and then needs only phase 2 for each command. A slot is open until its command is chosen. Several slots can be
 * open at once, and they may be chosen out of order.
 */
import type { Context, MessageContext, NodeId } from "@lightcone/simulation";
import { ballotAfter } from "../paxos/ballot.ts";
import { andThen } from "../shared/and-then.ts";
import { updated } from "../shared/changed-keys.ts";
import { follow, patience } from "./acceptor.ts";
import { isMember, isQuorumOf, latest, membersAt } from "./configuration.ts";
import { acceptedFrom, install, learn } from "./replica.ts";
import {
  broadcast,
  cancelTimer,
  type Command,
  leading,
  type MultiPaxos,
  type Of,
  type Promised,
  type Proposal,
  send,
  setTimer,
  type Slot,
  type State,
  type Step,
} from "./state.ts";

/**
 * No leader was heard for too long. A member tries to lead. Another node may have missed that it is a member now, so it
 * asks.
 */
export function runOutOfPatience(paxos: MultiPaxos, state: State, context: Context): Step {
  const { replica } = state;
  if (isMember(replica, context.self)) return prepare(paxos, state, context);
  const asks = broadcast(context.peers, { type: "Missing", first: replica.slot + 1 });
  return [state, patience(paxos), ...asks];
}

/** Phase 1 for all slots that are not known to be chosen, in one message. The node's own acceptor promises first. */
function prepare(paxos: MultiPaxos, state: State, context: Context): Step {
  const ballot = ballotAfter(state.promised, context);
  const first = state.replica.slot + 1;
  const promises: readonly Promised[] = [{ from: context.self, accepted: acceptedFrom(state, first) }];
  const candidate: State = { ...state, promised: ballot, role: { is: "candidate", promises } };
  const asked = context.peers.filter((peer) => isMember(state.replica, peer));
  const asks = broadcast(asked, { type: "Prepare", ballot, first });
  return andThen([candidate, patience(paxos), ...paxos.onceOnDisk(asks)], (next) =>
    leadIfPromised(paxos, next, context),
  );
}

/** Picks the command with the highest ballot, because it may have been chosen. A gap gets a no-op. */
const pick = (proposals: readonly Proposal[]): Command =>
  proposals.reduce<Proposal>((latest, one) => (one.ballot > latest.ballot ? one : latest), {
    ballot: 0,
    command: { type: "Noop" },
  }).command;

/**
 * The commands for all slots from `first` to the last one in which any acceptor of the quorum has accepted a command.
 */
export function toFinish(promises: readonly Promised[], first: Slot): readonly Command[] {
  const slots = promises.flatMap(({ accepted }) => Object.keys(accepted).map(Number));
  const count = Math.max(first - 1, ...slots) - first + 1;
  return Array.from({ length: count }, (_, i) =>
    pick(promises.flatMap(({ accepted }) => accepted[first + i] ?? [])),
  );
}

/** Becomes leader when a quorum has promised in every configuration that applies to an open slot. */
function leadIfPromised(paxos: MultiPaxos, state: State, context: Context): Step {
  const { role, replica } = state;
  const { rules, options } = paxos;
  if (role.is !== "candidate") return [state];
  const promisers = role.promises.map(({ from }) => from);
  const hasPromised = replica.configurations.every(({ members }) =>
    isQuorumOf(members, promisers, rules.isQuorum.toPrepare),
  );
  if (!hasPromised) return [state];
  const waiting = rules.toFinish(role.promises, replica.slot + 1);
  const elected: Step = [
    { ...state, role: leading({}, waiting) },
    cancelTimer("patience"),
    setTimer("heartbeat", { afterMs: options.heartbeatMs }),
  ];
  return andThen(elected, (next) => proposeWaiting(paxos, next, context));
}

/**
 * Whether the leader is already proposing this request. Proposing it again for each retry would overload slow disks.
 */
export const isUnderWay = ({ role, accepted }: Pick<State, "role" | "accepted">, id: string): boolean =>
  role.is === "leader" &&
  (role.waiting.some((command) => isRequest(command, id)) ||
    Object.keys(role.open).some((slot) => isRequest(accepted[Number(slot)]?.command, id)));

const isRequest = (command: Command | undefined, id: string): boolean =>
  command?.type === "Operation" && command.id === id;

/** Queues a client's command for the next free slot. */
export function proposeNext(paxos: MultiPaxos, state: State, command: Command, context: Context): Step {
  const { role } = state;
  if (role.is !== "leader") return [state];
  const waiting = [...role.waiting, command];
  return proposeWaiting(paxos, { ...state, role: leading(role.open, waiting) }, context);
}

/** Proposes queued commands, as long as the window allows: beyond it, the members of a slot are not known yet. */
function proposeWaiting(paxos: MultiPaxos, state: State, context: Context): Step {
  const { role, replica } = state;
  if (role.is !== "leader" || role.waiting.length === 0) return [state];
  const slot = Math.max(replica.slot, ...Object.keys(role.open).map(Number)) + 1;
  if (slot > replica.slot + paxos.options.window) return [state];
  const [command, ...waiting] = role.waiting;
  const proposing: State = { ...state, role: leading(role.open, waiting) };
  return andThen(propose(paxos, proposing, slot, command!, context), (next) =>
    proposeWaiting(paxos, next, context),
  );
}

/** Phase 2 for one slot. The leader's own acceptor accepts first. */
function propose(paxos: MultiPaxos, state: State, slot: Slot, command: Command, context: Context): Step {
  const accepted = updated(state.accepted, slot, { ballot: state.promised, command });
  const proposing = count(paxos, { ...state, accepted }, slot, [context.self]);
  const asks = membersAt(state.replica, slot)
    .filter((member) => member !== context.self)
    .map((member) => send(member, accept(proposing, slot)));
  return andThen([proposing, ...paxos.onceOnDisk(asks)], (next) => advance(paxos, next, context));
}

const accept = ({ promised: ballot, accepted, replica }: State, slot: Slot): Of<"Accept"> => ({
  type: "Accept",
  ballot,
  slot,
  command: accepted[slot]!.command,
  chosen: replica.slot,
});

/** Marks a slot as chosen if a quorum of its members has accepted. */
function count({ rules }: MultiPaxos, state: State, slot: Slot, acceptedBy: readonly NodeId[]): State {
  const { role, replica } = state;
  if (role.is !== "leader") return state;
  const isChosen = isQuorumOf(membersAt(replica, slot), acceptedBy, rules.isQuorum.toAccept);
  const open = { ...role.open, [slot]: isChosen ? ("chosen" as const) : acceptedBy };
  return { ...state, role: leading(open, role.waiting) };
}

/** Learns chosen commands in the order of their slots. */
function learnChosen(paxos: MultiPaxos, state: State): Step {
  const slot = state.replica.slot + 1;
  if (state.role.is !== "leader" || state.role.open[slot] !== "chosen") return [state];
  const { [slot]: _, ...open } = state.role.open;
  const closed: State = { ...state, role: leading(open, state.role.waiting) };
  return andThen(learn(paxos, closed, state.accepted[slot]!.command), (next) => learnChosen(paxos, next));
}

/** Tells the others what was chosen, and follows. One of them will lead. */
const stepDown = (paxos: MultiPaxos, state: State, { peers }: Context): Step =>
  andThen([state, ...broadcast(peers, heartbeat(state))], (last) => follow(paxos, last, last.promised));

/** Learns chosen commands. This moves the window, so that more can be proposed, and it may change the members. */
function advance(paxos: MultiPaxos, before: State, context: Context): Step {
  return andThen(learnChosen(paxos, before), (state) => {
    if (!isMember(state.replica, context.self)) return stepDown(paxos, state, context);
    const isAsBefore = latest(state.replica).from === latest(before.replica).from;
    return (isAsBefore ? proposeWaiting : prepare)(paxos, state, context); // new members have not promised yet
  });
}

const heartbeat = ({ promised, replica }: State): Of<"Heartbeat"> => ({
  type: "Heartbeat",
  ballot: promised,
  chosen: replica.slot,
});

/** Announces that the leader is alive, and resends the proposals that members have not accepted. */
export function sendHeartbeats(
  { options, onceOnDisk }: MultiPaxos,
  state: State,
  { self, peers }: Context,
): Step {
  const { role, replica } = state;
  if (role.is !== "leader") return [state];
  const again = Object.entries(role.open).flatMap(([slot, acceptedBy]) =>
    membersAt(replica, Number(slot))
      .filter((member) => member !== self && acceptedBy !== "chosen" && !acceptedBy.includes(member))
      .map((member) => send(member, accept(state, Number(slot)))),
  );
  return [
    state,
    setTimer("heartbeat", { afterMs: options.heartbeatMs }),
    ...broadcast(peers, heartbeat(state)),
    // The leader counts its own acceptance, which may not be on disk yet.
    ...(again.length > 0 ? onceOnDisk(again) : []),
  ];
}

export const leader = (paxos: MultiPaxos) => ({
  Promise(given: State, { ballot, accepted, snapshot }: Of<"Promise">, context: MessageContext): Step {
    if (given.role.is !== "candidate" || ballot !== given.promised) return [given];
    const state = install(given, snapshot);
    const others = given.role.promises.filter(({ from }) => from !== context.from);
    const promises = [...others, { from: context.from, accepted }].sort((a, b) => (a.from < b.from ? -1 : 1));
    return leadIfPromised(paxos, { ...state, role: { is: "candidate", promises } }, context);
  },

  Accepted(state: State, { ballot, slot }: Of<"Accepted">, context: MessageContext): Step {
    if (state.role.is !== "leader" || ballot !== state.promised) return [state];
    const acceptedBy = state.role.open[slot];
    if (!acceptedBy || acceptedBy === "chosen") return [state];
    const all = [...new Set([...acceptedBy, context.from])].sort();
    return advance(paxos, count(paxos, state, slot, all), context);
  },
});
