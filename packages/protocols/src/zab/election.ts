/**
 * ZooKeeper's fast leader election: all servers vote for the one with the most recent history. Each server first votes for
 * itself, adopts every better vote that it receives, and sends its new vote to all others. So the leader needs no history from
 * its followers. Zab is safe with any leader.
 */
import type { Context, MessageContext, NodeId } from "@lightcone/simulation";
import { follow, lead } from "./discovery.ts";
import { isMoreRecent, type Recency, recencyOf } from "./history.ts";
import {
  broadcast,
  cancelTimer,
  type Message,
  type Of,
  send,
  setTimer,
  type State,
  type Step,
  type Vote,
  type Zab,
} from "./state.ts";

/** Compares votes by epoch, then by zxid, then by id. */
function isBetter(a: Vote, b: Vote): boolean {
  const one: Recency = { currentEpoch: a.epoch, last: a.zxid };
  const other: Recency = { currentEpoch: b.epoch, last: b.zxid };
  return isMoreRecent(one, other) || (!isMoreRecent(other, one) && a.leader > b.leader);
}

const voteForItself = (state: State, self: NodeId): Vote => {
  const { currentEpoch: epoch, last: zxid } = recencyOf(state);
  return { leader: self, epoch, zxid };
};

export const notification = ({ round, vote, role }: State): Message => ({
  type: "Notification",
  round,
  vote: vote!,
  is: role.is,
});

export function beginElection(zab: Zab, state: State, context: Context): Step {
  const { self, peers } = context;
  const next: State = {
    ...state,
    round: state.round + 1,
    vote: voteForItself(state, self),
    role: { is: "looking", votes: {}, settled: {} },
  };
  return [
    next,
    ...broadcast(peers, notification(next)),
    setTimer("again", { afterMs: zab.options.patienceMs }),
    cancelTimer("patience"),
    cancelTimer("heartbeat"),
    ...(elected(zab, next, context) ? [scheduleSettled(zab)] : []), // a single server is a quorum
  ];
}

const scheduleSettled = ({ options }: Zab) => setTimer("settled", { afterMs: options.settleMs });

/** The server that a quorum votes for, this server included; null if there is none. */
function elected({ rules }: Zab, { role, vote }: State, { self, cluster }: Context): NodeId | null {
  if (role.is !== "looking" || vote === null) return null;
  const agree = Object.keys(role.votes).filter((node) => role.votes[node]!.leader === vote.leader);
  return rules.isQuorum([self, ...agree], cluster) ? vote.leader : null;
}

/** A server that was away learns which leader the others follow, and joins them once they are a quorum. */
function joinLeader(zab: Zab, state: State, vote: Vote, { self, cluster, from }: MessageContext): Step {
  if (state.role.is !== "looking") return [state];
  const settled = { ...state.role.settled, [from]: vote.leader };
  const next: State = { ...state, role: { ...state.role, settled } };
  const who = Object.keys(settled).filter((node) => settled[node] === vote.leader);
  const leads = settled[vote.leader] === vote.leader;
  return leads && zab.rules.isQuorum([self, ...who], cluster)
    ? follow(zab, { ...next, vote }, vote.leader)
    : [next];
}

export const election = (zab: Zab) => ({
  Notification(state: State, { round, vote, is }: Of<"Notification">, context: MessageContext): Step {
    const { from, self, peers } = context;
    const { role } = state;
    if (role.is !== "looking") return is === "looking" ? [state, send(from, notification(state))] : [state];
    if (is !== "looking") return joinLeader(zab, state, vote, context);
    if (round < state.round) return [state, send(from, notification(state))];
    const isNewRound = round > state.round;
    const own = isNewRound ? voteForItself(state, self) : state.vote!;
    const best = isBetter(vote, own) ? vote : own;
    const known = isNewRound ? {} : role.votes;
    const votes = { ...known, [from]: vote };
    // Only a changed vote restarts the timer. If repeated votes did, servers that repeat them often would never finish an
    // election.
    const isNewVote = known[from]?.leader !== vote.leader;
    const next: State = { ...state, round, vote: best, role: { ...role, votes } };
    return [
      next,
      ...(isNewRound || best !== own ? broadcast(peers, notification(next)) : []),
      ...(isNewVote && elected(zab, next, context) ? [scheduleSettled(zab)] : []),
    ];
  },

  /** No better vote has arrived: the election is over. */
  settled(state: State, context: Context): Step {
    const leader = elected(zab, state, context);
    if (leader === null) return [state];
    return leader === context.self ? lead(zab, state, context) : follow(zab, state, leader);
  },
});
