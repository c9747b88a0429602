import { defineProtocol, effects } from "lightcone/simulation";

type Operation = { f: "broadcast"; value: number } | { f: "read" };

// Everything that one node remembers, as plain data:
// objects and arrays, but no Map, Set or undefined.
type State = object;
// The messages between nodes. For example:
// { type: "Ping"; count: number } | { type: "Pong" }
type Message = never;
// The names of the timers. For example: "morning" | "evening"
type Timer = never;

const { reply, send, broadcast, setTimer, sync } = effects<
  Message,
  Timer
>();

// A handler returns the next state, followed by its effects.
// It never changes the state that it receives.
export const broadcaster = defineProtocol<State, Message, Timer>({
  name: "my broadcast",
  init: (context) => [{}],

  onRequest(state, request, context) {
    const operation = request.operation as Operation;
    return [state];
  },

  onMessage: {},
  onTimer: {},
});
