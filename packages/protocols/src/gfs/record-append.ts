/**
 * Record append — Ghemawat, Gobioff & Leung, "The Google File System", SOSP 2003, §3.1 to 3.3.
 * Left out: reads, further chunks and padding, the expiry of the primary's lease, chunk versions, and re-replication.
 * An append therefore cannot finish after a chunkserver has crashed.
 * Departures: offsets count records, not bytes. Only the last replica acknowledges pushed data, and a client learns of
 * a failed write by a timeout. A secondary applies writes as they arrive, because appends never overlap.
 */
import { defineProtocol, effects, Mistake, type NodeId, type Step } from "@lightcone/simulation";
import { checkedOptions, eachValue } from "@lightcone/simulation/parts";
import { crashesOnly } from "../shared/assumptions.ts";

export type Message =
  | { readonly type: "Locate" }
  | { readonly type: "Replicas"; readonly replicas: readonly NodeId[] }
  | {
      readonly type: "Push";
      readonly client: NodeId;
      readonly record: string;
      readonly rest: readonly NodeId[];
    }
  | { readonly type: "Pushed" }
  | { readonly type: "Append"; readonly secondaries: readonly NodeId[] }
  | { readonly type: "Write"; readonly client: NodeId; readonly offset: number }
  | { readonly type: "Written"; readonly client: NodeId; readonly offset: number }
  | { readonly type: "Appended"; readonly offset: number };

export type State = {
  readonly replicas: readonly NodeId[]; //  master and clients: the primary comes first
  readonly offset: number | null; //  client: where its append succeeded
  readonly buffer: Readonly<Record<NodeId, string>>; //  chunkserver: pushed data, by client
  readonly chunk: readonly (string | null)[]; //  chunkserver
  readonly awaited: Readonly<Record<number, readonly NodeId[]>>; //  primary: the secondaries, by offset
};

/** The record that each client appends, and when it starts. */
export type Appends = Readonly<Record<NodeId, { readonly record: string; readonly atMs: number }>>;

type Timer = "append";
type Next = Step<State, Message, Timer>;
const { send, broadcast, setTimer, cancelTimer } = effects<Message, Timer>();

const written = (state: State, client: NodeId, offset: number): State => ({
  ...state,
  chunk: Array.from({ length: Math.max(state.chunk.length, offset + 1) }, (_, i) =>
    i === offset ? state.buffer[client]! : (state.chunk[i] ?? null),
  ),
});

/** The primary reports success when it waits for no more secondaries. */
const awaiting = (state: State, client: NodeId, offset: number, secondaries: readonly NodeId[]): Next => [
  { ...state, awaited: { ...state.awaited, [offset]: secondaries } },
  ...(secondaries.length === 0 ? [send(client, { type: "Appended", offset })] : []),
];

/**
 * Clients append to one chunk. All nodes except them and "Master" are chunkservers, of which the first is the primary.
 *
 * @example
 * simulate(recordAppend({ Ann: { record: "a", atMs: 5 } }), {
 *   nodes: ["Master", "Ann", "S1", "S2", "S3"],
 *   model: systemModel({ timing: synchronous({ deltaMs: 10 }) }),
 * });
 */
export function recordAppend(appends: Appends, options: { readonly retryMs?: number } = {}) {
  checkedOptions("recordAppend", { appends }, { appends: eachValue({ record: "text", atMs: "number" }) });
  const { retryMs = 150 } = checkedOptions("recordAppend", options, { retryMs: "number" });
  const isServer = (node: NodeId) => node !== "Master" && !(node in appends);

  function attempt(state: State, client: NodeId): Next {
    const [first, ...rest] = state.replicas;
    const request = first
      ? send(first, { type: "Push", client, record: appends[client]!.record, rest })
      : send("Master", { type: "Locate" });
    return [state, request, setTimer("append", { afterMs: retryMs })];
  }

  return defineProtocol<State, Message, Timer>({
    name: "GFS record append",
    assumes: crashesOnly,

    init({ self, cluster }) {
      if (!cluster.includes("Master") || !cluster.some(isServer))
        throw new Mistake('GFS needs a master and a chunkserver: use nodes like ["Master", "Ann", "S1"].');
      const replicas = self === "Master" ? cluster.filter(isServer) : [];
      const state = { replicas, offset: null, buffer: {}, chunk: [], awaited: {} };
      return appends[self] ? [state, setTimer("append", { afterMs: appends[self].atMs })] : [state];
    },

    onTimer: { append: (state, { self }) => attempt(state, self) },

    onMessage: {
      Locate: (state, _, { from }) => [state, send(from, { type: "Replicas", replicas: state.replicas })],
      Replicas: (state, { replicas }, { self }) =>
        state.replicas.length > 0 ? [state] : attempt({ ...state, replicas }, self),
      Push: (state, { client, record, rest: [next, ...rest] }) => [
        { ...state, buffer: { ...state.buffer, [client]: record } },
        next ? send(next, { type: "Push", client, record, rest }) : send(client, { type: "Pushed" }),
      ],
      Pushed: (state) =>
        state.offset === null
          ? [state, send(state.replicas[0]!, { type: "Append", secondaries: state.replicas.slice(1) })]
          : [state],
      Append(state, { secondaries }, { from: client }) {
        const offset = state.chunk.length;
        return [
          ...awaiting(written(state, client, offset), client, offset, secondaries),
          ...broadcast(secondaries, { type: "Write", client, offset }),
        ];
      },
      Write: (state, { client, offset }, { from }) => [
        written(state, client, offset),
        send(from, { type: "Written", client, offset }),
      ],
      Written: (state, { client, offset }, { from }) =>
        awaiting(
          state,
          client,
          offset,
          state.awaited[offset]!.filter((node) => node !== from),
        ),
      Appended: (state, { offset }) => [{ ...state, offset: state.offset ?? offset }, cancelTimer("append")],
    },

    always: {
      "every replica has an acknowledged record at its offset": (nodes) =>
        nodes.every(
          ({ id: client, state: { offset } }) =>
            offset === null ||
            nodes.every(({ id, state }) => !isServer(id) || state.chunk[offset] === appends[client]!.record),
        ),
    },
    sometimes: {
      "all appends succeed": (nodes) =>
        nodes.every(({ id, state }) => !(id in appends) || state.offset !== null),
    },

    view: ({ chunk, offset }, { self, cluster }) =>
      isServer(self)
        ? {
            role: self === cluster.find(isServer) ? "primary" : "secondary",
            chunk: { entries: chunk, first: 0 },
          }
        : { "succeeded at offset": self in appends ? offset : undefined },
    label(message) {
      if (message.type === "Push") return `Push(${message.record})`;
      return "offset" in message ? `${message.type}(at ${message.offset})` : message.type;
    },
  });
}
