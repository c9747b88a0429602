import type { RaftFacts } from "lightcone/checkers/raft";
import { defineProtocol, effects } from "lightcone/simulation";

type Operation =
  | { f: "read"; key: string }
  | { f: "write"; key: string; value: unknown }
  | { f: "cas"; key: string; from: unknown; to: unknown };

// Everything that one server remembers, as plain data:
// objects and arrays, but no Map, Set or undefined.
type State = { values: Record<string, unknown> };
// The messages between servers, from stage 2 on. For example:
// { type: "Ping"; count: number } | { type: "Pong" }
type Message = never;
// The names of the timers, from stage 2 on.
// For example: "morning" | "evening"
type Timer = never;

const {
  reply,
  redirect,
  send,
  broadcast,
  setTimer,
  cancelTimer,
  sync,
} = effects<Message, Timer>();

// A handler returns the next state, followed by its effects.
// It never changes the state that it receives.
export const raft = defineProtocol<State, Message, Timer>({
  name: "my Raft",
  init: (context) => [{ values: {} }],

  onRequest(state, request, context) {
    const operation = request.operation as Operation;
    return [state];
  },

  onTimer: {},
  onMessage: {},
});

// The checks and pictures call this function from stage 2 on.
export function facts(state: State): RaftFacts {
  return { role: "follower", term: 0, votedFor: null };
}
