import { defineRole, effects } from "lightcone/simulation";

type Operation =
  | { f: "get"; key: string }
  | { f: "put"; key: string; value: string }
  | { f: "append"; key: string; value: string }
  | { f: "cas"; key: string; from: string; to: string };
type Result = string | boolean | null;
type LockOperation = { f: "acquire" | "release"; name: string };

// Add the messages between your client and your server.
// These two are for the lock, from stage 5 on.
type Message =
  | { type: "Use"; operation: Operation }
  | { type: "Result"; result: Result };
// Replace `never` with the names of your timers,
// such as "tick" | "tock".
type Timer = never;

const { send, reply, setTimer, cancelTimer, sync } = effects<
  Message,
  Timer
>();

type Server = object;

export const server = defineRole<Server, Message, Timer>({
  name: "server",
  init: () => [{}],
  onMessage: {},
});

type Client = object;

export const client = defineRole<Client, Message, Timer>({
  name: "client",
  init: () => [{}],
  onRequest(state, request) {
    const operation = request.operation as Operation;
    return [state];
  },
  onMessage: {},
  onTimer: {},
});

type Lock = object;

export const lock = defineRole<Lock, Message, Timer>({
  name: "lock",
  init: () => [{}],
  onRequest(state, request) {
    const { f, name } = request.operation as LockOperation;
    return [state];
  },
  onMessage: {},
  onTimer: {},
});
