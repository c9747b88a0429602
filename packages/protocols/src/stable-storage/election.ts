/**
 * An election by terms, and the part of its state that must be on disk — after Ongaro & Ousterhout, "In search of an
 * understandable consensus algorithm", USENIX ATC 2014, §5.2 and figure 2. A node has one vote per term, and a node with a
 * majority of the votes leads. A vote is a promise, so term and vote are on disk before the reply is sent.
 * Left out: logs, heartbeats, and a second candidacy of the same node. The first timeout is fixed, not random.
 */
import {
  areDistinct,
  defineProtocol,
  effects,
  isMajority,
  type NodeId,
  type NodeView,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";

export type Message = { readonly type: "RequestVote" | "Vote"; readonly term: number };

export type Voter = {
  readonly term: number; //                     the latest term seen
  readonly votedFor: NodeId | null; //          the candidate that got its vote in that term
  readonly votes: readonly NodeId[]; //         the nodes that voted for it in that term, sorted
};

export type ElectionOptions = {
  /** The part of its state that a node keeps on disk. */
  readonly keep: (voter: Voter) => Partial<Voter>;
  /** Whether a node writes its vote to disk before it replies. */
  readonly writesFirst: boolean;
  /** How long the first node waits before it becomes a candidate. The nth node waits n times as long. */
  readonly patienceMs: number;
};

const { send, broadcast, setTimer, sync } = effects<Message, "tired">();

const newVoter: Voter = { term: 0, votedFor: null, votes: [] };

/** In a newer term the node has a new vote. */
const observe = (voter: Voter, term: number): Voter => (term > voter.term ? { ...newVoter, term } : voter);

export const oneLeader = "no two nodes lead in one term";

/**
 * An election in which each node must remember its vote after a crash.
 *
 * @example
 * simulate(election(), {
 *   nodes: 3,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 500 },
 * });
 */
export const election = (options: Partial<ElectionOptions> = {}) => {
  const {
    keep = ({ term, votedFor }: Voter) => ({ term, votedFor }),
    writesFirst = true,
    patienceMs = 100,
  } = checkedOptions("election", options, { keep: "function", writesFirst: "flag", patienceMs: "number" });
  const wait = (self: NodeId, cluster: readonly NodeId[]) =>
    setTimer("tired", { afterMs: patienceMs * (1 + cluster.indexOf(self)) });
  const termsWithLeader = (nodes: readonly NodeView<Voter>[]) => {
    const cluster = nodes.map(({ id }) => id);
    return nodes.filter(({ state }) => isMajority(state.votes, cluster)).map(({ state }) => state.term);
  };

  return defineProtocol<Voter, Message, "tired">({
    name: "election",
    view: ({ term, votedFor, votes }, { cluster }) => ({
      role: isMajority(votes, cluster) ? "leader" : votedFor && `voted for ${votedFor}`,
      term: term > 0 ? term : null,
      "votes received": votes,
    }),
    assumes: benignFaults,

    init: ({ self, cluster }) => [newVoter, wait(self, cluster)],

    onTimer: {
      tired(voter, { self, peers }) {
        const term = voter.term + 1;
        const candidate = { term, votedFor: self, votes: [self] };
        return [candidate, sync(), ...broadcast(peers, { type: "RequestVote", term })];
      },
    },

    onMessage: {
      RequestVote(before, { term }, { from }) {
        const voter = observe(before, term);
        if (term < voter.term || (voter.votedFor ?? from) !== from) return [voter];
        const vote = send(from, { type: "Vote", term });
        return [{ ...voter, votedFor: from }, ...(writesFirst ? [sync(), vote] : [vote, sync()])];
      },
      Vote: (voter, { term }, { from }) =>
        term === voter.term ? [{ ...voter, votes: [...new Set([...voter.votes, from])].sort() }] : [voter],
    },

    durable: keep,
    onRestart: (kept: Partial<Voter>, { self, cluster }) => [{ ...newVoter, ...kept }, wait(self, cluster)],

    always: { [oneLeader]: (nodes) => areDistinct(termsWithLeader(nodes)) },
    sometimes: { "a node leads": (nodes) => termsWithLeader(nodes).length > 0 },
  });
};
