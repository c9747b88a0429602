import { defineRole, effects } from "lightcone/simulation";

type Operation =
  | { f: "get"; key: string }
  | { f: "put"; key: string; value: string }
  | { f: "append"; key: string; value: string }
  | { f: "cas"; key: string; from: string; to: string };
type Result = string | boolean | null;
type LockOperation = { f: "acquire" | "release"; name: string };

type Message =
  | { type: "Call"; number: number; operation: Operation }
  | { type: "Return"; number: number; result: Result }
  | { type: "Use"; operation: Operation }
  | { type: "Result"; result: Result };
type Timer = "retry" | "poll";

const { send, reply, setTimer, cancelTimer, sync } = effects<Message, Timer>();

type Server = {
  values: Record<string, string>;
  /** The latest call of each client. */ // @stage 2
  sessions: Record<string, { number: number; result: Result }>; // @stage 2
};

/** The new value of the key, and the result for the client. */
function apply(value: string, operation: Operation): [string, Result] {
  switch (operation.f) {
    case "get":
      return [value, value];
    case "put":
      return [operation.value, null];
    case "append":
      return [value + operation.value, value + operation.value];
    case "cas":
      return value === operation.from ? [operation.to, true] : [value, false];
  }
}

const empty: Server = {
  values: {},
  sessions: {}, // @stage 2
};

const answer = (to: string, number: number, result: Result) => [
  // Even a read or a repeated answer may reveal a write that is still on its way to the disk. // @stage 4
  sync(), // @stage 4
  send(to, { type: "Return", number, result }),
];

export const server = defineRole<Server, Message, Timer>({
  name: "server",
  init: () => [empty],
  onMessage: {
    Call(state, { number, operation }, { from }) {
      // @stage 2
      const session = state.sessions[from];
      if (session && number < session.number) return [state]; // @stage 3
      if (session && number === session.number) return [state, ...answer(from, number, session.result)];
      // @end
      const [value, result] = apply(state.values[operation.key] ?? "", operation);
      const next = {
        values: { ...state.values, [operation.key]: value },
        sessions: { ...state.sessions, [from]: { number, result } }, // @stage 2
      };
      return [next, ...answer(from, number, result)];
    },
  },
  durable: (state) => state, // @stage 4
  onRestart: (disk: Server) => [disk], // @stage 4
});

type Client = { number: number; open: { id: string; operation: Operation } | null };

const call = (number: number, operation: Operation) => [
  send("S", { type: "Call", number, operation }),
  setTimer("retry", { afterMs: 50 }), // @stage 2
];

export const client = defineRole<Client, Message, Timer>({
  name: "client",
  init: () => [{ number: 0, open: null }],
  onRequest(state, request) {
    const operation = request.operation as Operation;
    const number = state.number + 1;
    return [{ number, open: { id: request.id, operation } }, ...call(number, operation)];
  },
  onMessage: {
    Return(state, message) {
      if (state.open === null) return [state];
      if (message.number !== state.number) return [state]; // @stage 3
      return [
        { ...state, open: null },
        cancelTimer("retry"), // @stage 2
        reply(state.open.id, message.result),
      ];
    },
  },
  onTimer: {
    retry: (state) => [state, ...call(state.number, state.open!.operation)], // @stage 2
  },
});

// @stage 5
/** The key of a lock holds the name of its holder, or nothing. */
type Lock = {
  id: string;
  name: string;
  step:
    | "idle"
    | "acquire"
    | "count" // @stage 6
    | "release";
};

const use = (operation: Operation) => send("store", { type: "Use", operation });
const take = (name: string, self: string) => use({ f: "cas", key: `holder of ${name}`, from: "", to: self });
const free = (name: string, self: string) => use({ f: "cas", key: `holder of ${name}`, from: self, to: "" });
const count = (name: string) => use({ f: "append", key: `turns of ${name}`, value: "|" }); // @stage 6

export const lock = defineRole<Lock, Message, Timer>({
  name: "lock",
  init: () => [{ id: "", name: "", step: "idle" }],
  onRequest(_state, { id, operation }, { self }) {
    const { f, name } = operation as LockOperation;
    return [{ id, name, step: f }, f === "acquire" ? take(name, self) : free(name, self)];
  },
  onMessage: {
    Result(state, { result }) {
      if (state.step === "acquire" && !result) return [state, setTimer("poll", { betweenMs: [20, 60] })];
      // @stage 6
      // Only the holder counts, so the tokens grow in the order of the turns.
      if (state.step === "acquire") return [{ ...state, step: "count" }, count(state.name)];
      if (state.step === "count") return [{ ...state, step: "idle" }, reply(state.id, String(result).length)];
      // @end
      return [{ ...state, step: "idle" }, reply(state.id, result)];
    },
  },
  onTimer: { poll: (state, { self }) => [state, take(state.name, self)] },
});
// @else
// type Lock = {};
//
// export const lock = defineRole<Lock, Message, Timer>({
//   name: "lock",
//   init: () => [{}],
//   onRequest(state, request) {
//     const { f, name } = request.operation as LockOperation;
//     return [state];
//   },
//   onMessage: {},
//   onTimer: {},
// });
// @end
