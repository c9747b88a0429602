/**
 * Several clients add elements to one set at the same time, and a reader checks the set in the end. The way in which
 * the application adds an element decides whether an acknowledged one can be lost.
 */
import {
  cleverClients,
  type Context,
  defineProtocol,
  effects,
  type HistoryEvent,
  type Step as StepOf,
  type Value,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { andThen } from "../shared/and-then.ts";
import type { Operation } from "./operations.ts";

/** How an application adds an element to a set. */
export type Way = {
  /** The request that reads the set first, if any. */
  readonly read: Operation | null;
  /** The request that writes the element, given the answer to that read. */
  readonly write: (element: string, seen: Value) => Operation;
  /** Whether the answer to the write confirms the element. Otherwise the client starts again. */
  readonly isIn: (answer: Value) => boolean;
  /** The request that reads the whole set in the end. Its answer lists the elements. */
  readonly all: Operation;
};

const elementsOf = (seen: Value): readonly string[] => (Array.isArray(seen) ? (seen as string[]) : []);

export const ways = {
  /** The set is one value: read it, and write it back with the new element. */
  "read, then write": {
    read: { f: "read", key: "set" },
    write: (element, seen) => ({ f: "write", key: "set", value: [...elementsOf(seen), element] }),
    isIn: () => true,
    all: { f: "read", key: "set" },
  },
  /** The same as a lightweight transaction, which is applied only if no other client has written in between. */
  "compare and set": {
    read: { f: "read", key: "set", consistency: "SERIAL" },
    write: (element, seen) => ({ f: "cas", key: "set", from: seen, to: [...elementsOf(seen), element] }),
    isIn: (answer) => answer === true,
    all: { f: "read", key: "set", consistency: "SERIAL" },
  },
  /** Each element has its own cell: adds commute, as in a conflict-free replicated data type. */
  "a cell for each": {
    read: null,
    write: (element) => ({ f: "add", key: "set", element }),
    isIn: () => true,
    all: { f: "members", key: "set" },
  },
} as const satisfies Readonly<Record<string, Way>>;

type Message =
  | { readonly type: "Request"; readonly id: string; readonly operation: unknown }
  | { readonly type: "Reply"; readonly id: string; readonly outcome: string; readonly result: Value };
type Timer = "next" | "patience";

type Adder = {
  readonly added: number; //                               the number of adds begun
  readonly asked: number; //                               the number of requests sent
  readonly waitsFor: "read" | "write" | "all" | null; //   the last request, until it is answered
};
type Step = StepOf<Adder, Message, Timer>;

const { send, setTimer, cancelTimer, invoke, complete } = effects<Message, Timer>();

const idle: Adder = { added: 0, asked: 0, waitsFor: null };
const reader = "reader";

export type Adding = { readonly clients: number; readonly adds: number; readonly lookAtMs: number };

/**
 * The clients, and a reader of the whole set in the end. A client gives up an add that is not answered within a second.
 *
 * @example
 * simulate(cassandra(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: adders(ways["read, then write"], { clients: 2, adds: 2, lookAtMs: 500 }),
 *   until: { timeMs: 600 },
 * }).history;
 */
export function adders(way: Way, options: Adding): Workload {
  checkedOptions("adders", way, { read: "any", write: "function", isIn: "function", all: "any" });
  const { clients, adds, lookAtMs } = checkedOptions(
    "adders",
    options,
    { clients: "number", adds: "number", lookAtMs: "number" },
    ["clients", "adds", "lookAtMs"],
  );
  const names = Array.from({ length: clients }, (_, i) => `c${i + 1}`);
  const next = setTimer("next", { betweenMs: [1, 50] });

  const ask = (state: Adder, waitsFor: Adder["waitsFor"], operation: Operation, context: Context): Step => {
    const { self, cluster } = context;
    const asked = state.asked + 1;
    const id = `${self}-${asked}`;
    const node = cluster[Math.max(0, names.indexOf(self)) % cluster.length]!;
    return [
      { ...state, asked, waitsFor },
      invoke(id, operation),
      send(node, { type: "Request", id, operation }),
    ];
  };
  const write = (state: Adder, seen: Value, context: Context): Step =>
    ask(state, "write", way.write(addOf(state, context), seen), context);
  const begin = (state: Adder, context: Context): Step =>
    way.read ? ask(state, "read", way.read, context) : write(state, null, context);

  /** Ends the current add, whether it was acknowledged or given up. */
  const end = (state: Adder, outcome: "ok" | "info", context: Context): Step => [
    { ...state, waitsFor: null },
    complete(addOf(state, context), outcome, null),
    cancelTimer("patience"),
    ...(state.added < adds ? [next] : []),
  ];

  const protocol = defineProtocol<Adder, Message, Timer>({
    name: "adder",

    init: ({ self }) => [idle, self === reader ? setTimer("next", { afterMs: lookAtMs }) : next],

    onTimer: {
      next(state, context) {
        if (context.self === reader)
          return andThen<Adder, Step[1]>([state, invoke("all", { f: "read" })], (now) =>
            ask(now, "all", way.all, context),
          );
        const adding = { ...state, added: state.added + 1 };
        const element = addOf(adding, context);
        return andThen<Adder, Step[1]>(
          [adding, invoke(element, { f: "add", value: element }), setTimer("patience", { afterMs: 1_000 })],
          (now) => begin(now, context),
        );
      },
      patience: (state, context) => [
        ...end(state, "info", context),
        complete(`${context.self}-${state.asked}`, "info", null),
      ],
    },

    onMessage: {
      Request: (state) => [state], // no node sends a request to a client
      Reply(state, { id, outcome, result }, context) {
        if (id !== `${context.self}-${state.asked}` || state.waitsFor === null || outcome !== "ok")
          return [state];
        return andThen<Adder, Step[1]>([state, complete(id, "ok", result)], (now) => {
          if (now.waitsFor === "all")
            return [{ ...now, waitsFor: null }, complete("all", "ok", elementsOf(result))];
          if (now.waitsFor === "read") return write(now, result, context);
          return way.isIn(result) ? end(now, "ok", context) : begin(now, context);
        });
      },
    },
  });
  return cleverClients({ clients: [...names, reader], protocol });
}

/** The element that a client is adding: its name and a number. */
const addOf = ({ added }: Adder, { self }: Context): string => `${self}.${added}`;

/**
 * The acknowledged adds, and those among them that are missing in the end.
 *
 * @example
 * const { history } = simulate(cassandra(), {
 *   nodes: 3,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: adders(ways["read, then write"], { clients: 2, adds: 2, lookAtMs: 500 }),
 *   until: { timeMs: 600 },
 * });
 * addsIn(history);
 */
export function addsIn(history: readonly HistoryEvent[]) {
  const isWhole = ({ id }: HistoryEvent) => !id.includes("-"); // an add, not one of its requests
  const answered = history.filter((event) => event.kind === "ok" && isWhole(event));
  const found = elementsOf(answered.find(({ id }) => id === "all")?.result ?? null);
  const acknowledged = answered.filter(({ id }) => id !== "all").map(({ id }) => id);
  return { acknowledged, lost: acknowledged.filter((element) => !found.includes(element)) };
}
