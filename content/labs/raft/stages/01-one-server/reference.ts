import type { RaftFacts } from "lightcone/checkers/raft";
import { defineProtocol, effects } from "lightcone/simulation";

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
  store: Store;
};

type Message = never;
type Timer = never;

const { reply } = effects<Message, Timer>();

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

export const raft = defineProtocol<State, Message, Timer>({
  name: "my Raft",
  init: () => [{ store: emptyStore }],

  onRequest(s, request, context) {
    const command = { id: request.id, client: context.client, operation: request.operation as Operation };
    const { store, replies } = execute(s.store, command);
    return [{ ...s, store }, ...replies];
  },

  onTimer: {},
  onMessage: {},
});

export const facts = (_state: State): RaftFacts => ({ role: "follower", term: 0, votedFor: null });
