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

type State = {
  term: number;
  votedFor: string | null;
  role: "follower" | "candidate" | "leader";
  votes: string[];
  store: Store;
};

type Message =
  | { type: "RequestVote"; term: number }
  | { type: "Vote"; term: number; granted: boolean }
  | { type: "Append"; term: number }
  | { type: "Rejected"; term: number };
type Timer = "election" | "heartbeat";
type Next = Step<State, Message, Timer>;

const { send, broadcast, setTimer, reply } = effects<Message, Timer>();
const electionTimer = setTimer("election", { betweenMs: [150, 300] });
const heartbeatTimer = setTimer("heartbeat", { afterMs: 50 });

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

// Elections

const heartbeat = (s: State, { peers }: Context): Next => [
  s,
  ...broadcast(peers, { type: "Append", term: s.term }),
  heartbeatTimer,
];

/** A server that sees a higher term becomes a follower in that term. */
const observe = (s: State, term: number): State =>
  term > s.term ? { ...s, term, votedFor: null, role: "follower" } : s;

function countVote(s: State, voter: string, context: Context): Next {
  const votes = [...new Set([...s.votes, voter])];
  if (votes.length <= context.cluster.length / 2) return [{ ...s, votes }];
  return heartbeat({ ...s, votes, role: "leader" }, context);
}

export const raft = defineProtocol<State, Message, Timer>({
  name: "my Raft",
  init: () => [{ term: 0, votedFor: null, role: "follower", votes: [], store: emptyStore }, electionTimer],

  onRequest(s, request, context) {
    const command = { id: request.id, client: context.client, operation: request.operation as Operation };
    const { store, replies } = execute(s.store, command);
    return [{ ...s, store }, ...replies];
  },

  onTimer: {
    election(s, context) {
      if (s.role === "leader") return [s, electionTimer];
      const term = s.term + 1;
      const candidate: State = { ...observe(s, term), role: "candidate", votedFor: context.self, votes: [] };
      const requests = broadcast(context.peers, { type: "RequestVote", term });
      const [next, ...heartbeats] = countVote(candidate, context.self, context);
      return [next, electionTimer, ...requests, ...heartbeats];
    },
    heartbeat: (s, context) => (s.role === "leader" ? heartbeat(s, context) : [s]),
  },

  onMessage: {
    RequestVote(state, m, { from }) {
      const s = observe(state, m.term);
      const isFree = s.votedFor === null || s.votedFor === from;
      const granted = m.term === s.term && isFree;
      const vote = send(from, { type: "Vote", term: s.term, granted });
      return granted ? [{ ...s, votedFor: from }, electionTimer, vote] : [s, vote];
    },

    Vote(state, m, context) {
      const s = observe(state, m.term);
      if (s.role !== "candidate" || m.term !== s.term || !m.granted) return [s];
      return countVote(s, context.from, context);
    },

    Append(state, m, { from }) {
      if (m.term < state.term) return [state, send(from, { type: "Rejected", term: state.term })];
      return [{ ...observe(state, m.term), role: "follower" }, electionTimer];
    },

    Rejected: (state, m) => [observe(state, m.term)],
  },
});

export const facts = (s: State): RaftFacts => ({
  role: s.role,
  term: s.term,
  votedFor: s.votedFor,
});
