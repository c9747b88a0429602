import type { RaftFacts } from "lightcone/checkers/raft";
import { type Context, defineProtocol, effects, type Step } from "lightcone/simulation";

type Operation =
  | { f: "read"; key: string }
  | { f: "write"; key: string; value: unknown }
  | { f: "cas"; key: string; from: unknown; to: unknown };
type Command = { id: string; client: string; operation: Operation };
type Store = {
  values: Record<string, unknown>;
  sessions: Record<string, { number: number; result: unknown }>;
};
type Entry = Command & { term: number };

type Durable = { term: number; votedFor: string | null; log: Entry[] };
type State = Durable & {
  role: "follower" | "candidate" | "leader";
  votes: string[];
  leader: string | null;
  nextIndex: Record<string, number>;
  matchIndex: Record<string, number>;
  commitIndex: number;
  store: Store;
};

type Message =
  | { type: "RequestVote"; term: number; lastIndex: number; lastTerm: number }
  | { type: "Vote"; term: number; granted: boolean }
  | { type: "Append"; term: number; prevIndex: number; prevTerm: number; entries: Entry[]; commit: number }
  | { type: "Accepted"; term: number; index: number }
  | { type: "Rejected"; term: number; retryFrom: number };
type Timer = "election" | "heartbeat";
type Next = Step<State, Message, Timer>;

const { send, broadcast, setTimer, reply, redirect, sync } = effects<Message, Timer>();
const electionTimer = setTimer("election", { betweenMs: [150, 300] });
const heartbeatTimer = setTimer("heartbeat", { afterMs: 50 });
const batchSize = 8;

// The store

const emptyStore: Store = { values: {}, sessions: {} };

function perform(value: unknown, operation: Operation): [value: unknown, result: unknown] {
  if (operation.f === "read") return [value, value];
  if (operation.f === "write") return [operation.value, null];
  return value === operation.from ? [operation.to, true] : [value, false];
}

/** Executes a command unless it has been executed before. Returns the next store and the replies. */
function execute(store: Store, { id, client, operation }: Command) {
  const number = Number(id.slice(id.lastIndexOf("-") + 1));
  const session = store.sessions[client] ?? { number: 0, result: null };
  if (number < session.number) return { store, replies: [] };
  if (number === session.number) return { store, replies: [reply(id, session.result)] };
  const [value, result] = perform(store.values[operation.key] ?? null, operation);
  const values = { ...store.values, [operation.key]: value };
  const sessions = { ...store.sessions, [client]: { number, result } };
  return { store: { values, sessions }, replies: [reply(id, result)] };
}

// The log, whose first index is 1

const lastIndex = (s: State) => s.log.length;
const entriesAfter = (s: State, index: number) => s.log.slice(index);
const termAt = (s: State, index: number) => (index === 0 ? 0 : s.log[index - 1]!.term);

/** Commits and applies the entries up to an index. The leader answers their clients. */
function commit(s: State, index: number): Next {
  if (index <= s.commitIndex) return [s];
  let { store } = s;
  const replies = [];
  for (const entry of entriesAfter(s, s.commitIndex).slice(0, index - s.commitIndex)) {
    const executed = execute(store, entry);
    store = executed.store;
    if (s.role === "leader") replies.push(...executed.replies);
  }
  return [{ ...s, store, commitIndex: index }, ...replies];
}

/** Adds the entries that follow `prevIndex`. A late message must not shorten the log. */
function merge(s: State, prevIndex: number, entries: Entry[]): State {
  const own = entriesAfter(s, prevIndex);
  const fresh = entries.findIndex((entry, i) => entry.term !== own[i]?.term);
  if (fresh === -1) return s;
  return { ...s, log: [...s.log.slice(0, prevIndex + fresh), ...entries.slice(fresh)] };
}

/** The index from which the leader should try again: it skips a whole term of conflicting entries. */
function retryIndex(s: State, prevIndex: number): number {
  if (prevIndex > lastIndex(s)) return lastIndex(s) + 1;
  return s.log.findIndex((entry) => entry.term === termAt(s, prevIndex)) + 1;
}

// Replication

function replicate(s: State, peer: string) {
  const prevIndex = s.nextIndex[peer]! - 1;
  const prevTerm = termAt(s, prevIndex);
  const entries = entriesAfter(s, prevIndex).slice(0, batchSize);
  return send(peer, { type: "Append", term: s.term, prevIndex, prevTerm, entries, commit: s.commitIndex });
}

const heartbeat = (s: State, { peers }: Context): Next => [
  s,
  ...peers.map((peer) => replicate(s, peer)),
  heartbeatTimer,
];

function advanceCommit(s: State, { peers, cluster }: Context): Next {
  const stored = [lastIndex(s), ...peers.map((peer) => s.matchIndex[peer] ?? 0)].sort((a, b) => b - a);
  const index = stored[Math.floor(cluster.length / 2)]!;
  return index > s.commitIndex && termAt(s, index) === s.term ? commit(s, index) : [s];
}

// Elections

/** A server that sees a higher term becomes a follower in that term. */
const observe = (s: State, term: number): State =>
  term > s.term ? { ...s, term, votedFor: null, role: "follower", leader: null } : s;

const follow = (s: State, term: number, leader: string): State => ({
  ...observe(s, term),
  role: "follower",
  leader,
});

function countVote(s: State, voter: string, context: Context): Next {
  const votes = [...new Set([...s.votes, voter])];
  if (votes.length <= context.cluster.length / 2) return [{ ...s, votes }];
  const nextIndex = Object.fromEntries(context.peers.map((peer) => [peer, lastIndex(s) + 1]));
  return heartbeat({ ...s, votes, role: "leader", nextIndex, matchIndex: {} }, context);
}

function start(disk: Durable): Next {
  const applied = { commitIndex: 0, store: emptyStore };
  const volatile = { votes: [], leader: null, nextIndex: {}, matchIndex: {} };
  return [{ ...disk, ...applied, ...volatile, role: "follower" }, electionTimer];
}

export const raft = defineProtocol<State, Message, Timer>({
  name: "my Raft",
  init: () => start({ term: 0, votedFor: null, log: [] }),
  durable: ({ term, votedFor, log }): Durable => ({ term, votedFor, log }),
  onRestart: start,

  onRequest(s, request, context) {
    const command = { id: request.id, client: context.client, operation: request.operation as Operation };
    if (s.role !== "leader") return [s, redirect(request.id, s.leader)];
    // This shortcut is safe only while no other server has become leader.
    if (command.operation.f === "read") return [s, ...execute(s.store, command).replies];
    const [next, ...replies] = advanceCommit(
      { ...s, log: [...s.log, { ...command, term: s.term }] },
      context,
    );
    return [next, sync(), ...context.peers.map((peer) => replicate(next, peer)), ...replies];
  },

  onTimer: {
    election(s, context) {
      if (s.role === "leader") return [s, electionTimer];
      const term = s.term + 1;
      const candidate: State = { ...observe(s, term), role: "candidate", votedFor: context.self, votes: [] };
      const last = { lastIndex: lastIndex(s), lastTerm: termAt(s, lastIndex(s)) };
      const requests = broadcast(context.peers, { type: "RequestVote", term, ...last });
      const [next, ...heartbeats] = countVote(candidate, context.self, context);
      return [next, electionTimer, sync(), ...requests, ...heartbeats];
    },
    heartbeat: (s, context) => (s.role === "leader" ? heartbeat(s, context) : [s]),
  },

  onMessage: {
    RequestVote(state, m, { from }) {
      const s = observe(state, m.term);
      const isFree = s.votedFor === null || s.votedFor === from;
      const lastTerm = termAt(s, lastIndex(s));
      const isUpToDate = m.lastTerm > lastTerm || (m.lastTerm === lastTerm && m.lastIndex >= lastIndex(s));
      const granted = m.term === s.term && isFree && isUpToDate;
      const vote = send(from, { type: "Vote", term: s.term, granted });
      return granted ? [{ ...s, votedFor: from }, electionTimer, sync(), vote] : [s, vote];
    },

    Vote(state, m, context) {
      const s = observe(state, m.term);
      if (s.role !== "candidate" || m.term !== s.term || !m.granted) return [s];
      return countVote(s, context.from, context);
    },

    Append(state, m, { from }) {
      const term = Math.max(state.term, m.term);
      const reject = (retryFrom: number) => send(from, { type: "Rejected", term, retryFrom });
      const accept = (index: number) => send(from, { type: "Accepted", term, index });
      if (m.term < term) return [state, reject(lastIndex(state) + 1)];
      const s = follow(state, term, from);
      const matches = m.prevIndex <= lastIndex(s) && termAt(s, m.prevIndex) === m.prevTerm;
      if (!matches) return [s, electionTimer, reject(retryIndex(s, m.prevIndex))];
      const verified = m.prevIndex + m.entries.length;
      const [next] = commit(merge(s, m.prevIndex, m.entries), Math.min(m.commit, verified));
      return [next, electionTimer, sync(), accept(verified)];
    },

    Accepted(state, { term, index }, context) {
      const s = observe(state, term);
      const { from } = context;
      if (s.role !== "leader" || term !== s.term || index <= (s.matchIndex[from] ?? 0)) return [s];
      const matchIndex = { ...s.matchIndex, [from]: index };
      const nextIndex = { ...s.nextIndex, [from]: index + 1 };
      const [next, ...replies] = advanceCommit({ ...s, matchIndex, nextIndex }, context);
      return [next, ...replies, ...(index < lastIndex(next) ? [replicate(next, from)] : [])];
    },

    Rejected(state, m, { from }) {
      const s = observe(state, m.term);
      if (s.role !== "leader" || m.term !== s.term) return [s];
      const index = Math.max(m.retryFrom, (s.matchIndex[from] ?? 0) + 1);
      if (index >= s.nextIndex[from]!) return [s];
      const next = { ...s, nextIndex: { ...s.nextIndex, [from]: index } };
      return [next, replicate(next, from)];
    },
  },
});

export const facts = (s: State): RaftFacts => ({
  role: s.role,
  term: s.term,
  votedFor: s.votedFor,
  log: s.log,
  commitIndex: s.commitIndex,
});
