// The new owner pulls a shard, one table has the sessions of all shards, and a group tells a client that it is the wrong one.
import { defineRole, effects } from "lightcone/simulation";
import {
  type Configuration,
  type Facts,
  type Operation,
  shardOf,
  type SuppliedMessage,
} from "./supplied/cluster.ts";

export function rebalance(owners: string[], groups: string[]): string[] {
  const next = [...owners];
  const load = (name: string) => next.filter((owner) => owner === name).length;
  for (;;) {
    const ranked = groups.toSorted().sort((a, b) => load(a) - load(b));
    const [least, most] = [ranked[0]!, ranked.at(-1)!];
    const orphan = next.findIndex((owner) => !groups.includes(owner));
    if (orphan < 0 && load(most) - load(least) <= 1) return next;
    next[orphan < 0 ? next.indexOf(most) : orphan] = least;
  }
}

type Data = Record<string, string>;
type Move = { number: number; shard: number };
type Do = { type: "Do"; client: string; count: number; operation: Operation };
type Command =
  | Do
  | { type: "Configuration"; configuration: Configuration }
  | { type: "Content"; move: Move; data: Data; written: Record<string, number> }
  | { type: "Drop"; move: Move };
type Message =
  | SuppliedMessage<Command>
  | Command
  | { type: "Pull"; move: Move }
  | { type: "MayDrop"; move: Move }
  | { type: "Done"; count: number; value: string | null }
  | { type: "WrongGroup" };
type State = Configuration & {
  self: string;
  data: Data;
  written: Record<string, number>;
  missing: { move: Move; from: string }[];
  frozen: { move: Move; to: string; data: Data }[];
};

const { send, reply, setTimer } = effects<Message, "poll">();
const poll = setTimer("poll", { afterMs: 120 });
const isSame = (a: Move, b: Move) => a.number === b.number && a.shard === b.shard;
const viaLog = (state: State, command: Command) =>
  [state, send("log", { type: "Propose", command })] as const;
const only = (data: Data, keeps: (shard: number) => boolean) =>
  Object.fromEntries(Object.entries(data).filter(([key]) => keeps(shardOf(key))));

export const facts = ({ number, owners, missing, self }: State): Facts => ({
  configuration: number,
  serving: [...owners.keys()].filter(
    (shard) => owners[shard] === self && missing.every(({ move }) => move.shard !== shard),
  ),
});

const isMissing = (state: State, move: Move) => state.missing.some((other) => isSame(other.move, move));

function reconfigure(state: State, { number, owners }: Configuration): State {
  if (number !== state.number + 1 || state.missing.length > 0) return state;
  const moves = state.owners
    .map((from, shard) => ({ move: { number, shard }, from, to: owners[shard]! }))
    .filter(({ from, to }) => from !== to);
  const frozen = moves
    .filter(({ from }) => from === state.self)
    .map(({ move, to }) => ({ move, to, data: only(state.data, (shard) => shard === move.shard) }));
  const data = only(state.data, (shard) => owners[shard] === state.self);
  const missing = moves.filter(({ to }) => to === state.self);
  return { ...state, number, owners, data, missing, frozen: [...state.frozen, ...frozen] };
}

function run(state: State, { client, count, operation }: Do) {
  if (!facts(state).serving.includes(shardOf(operation.key)))
    return [state, send(client, { type: "WrongGroup" })] as const;
  const old = state.data[operation.key] ?? "";
  const done = send(client, { type: "Done", count, value: operation.f === "get" ? old : null });
  if (operation.f === "get" || count <= (state.written[client] ?? 0)) return [state, done] as const;
  const data = { ...state.data, [operation.key]: (operation.f === "append" ? old : "") + operation.value };
  return [{ ...state, data, written: { ...state.written, [client]: count } }, done] as const;
}

export const group = defineRole<State, Message, "poll">({
  name: "pulling group",
  init: ({ self }) => [{ self, number: 0, owners: [], data: {}, written: {}, missing: [], frozen: [] }, poll],
  onMessage: {
    Do: viaLog,
    Content: viaLog,
    Drop: viaLog,
    Configuration: (state, message) =>
      message.configuration.number > state.number ? viaLog(state, message) : [state],
    Pull(state, { move }, { from }) {
      const copy = state.frozen.find((other) => isSame(other.move, move));
      return copy
        ? [state, send(from, { type: "Content", move, data: copy.data, written: state.written })]
        : [state];
    },
    MayDrop: (state, { move }, { from }) =>
      state.number >= move.number && !isMissing(state, move)
        ? [state, send(from, { type: "Drop", move })]
        : [state],
    Committed(state, { command }) {
      if (command.type === "Do") return run(state, command);
      if (command.type === "Configuration") return [reconfigure(state, command.configuration)];
      const isOther = ({ move }: { move: Move }) => !isSame(move, command.move);
      if (command.type === "Drop") return [{ ...state, frozen: state.frozen.filter(isOther) }];
      if (!isMissing(state, command.move)) return [state];
      const written = { ...state.written };
      for (const [name, count] of Object.entries(command.written))
        written[name] = Math.max(count, written[name] ?? 0);
      return [
        {
          ...state,
          written,
          data: { ...state.data, ...command.data },
          missing: state.missing.filter(isOther),
        },
      ];
    },
  },
  onTimer: {
    poll: (state) => [
      state,
      poll,
      ...(state.missing.length === 0
        ? [send("controller", { type: "Query", number: state.number + 1 })]
        : []),
      ...state.missing.map(({ move, from }) => send(from, { type: "Pull", move })),
      ...state.frozen.map(({ move, to }) => send(to, { type: "MayDrop", move })),
    ],
  },
});

type Client = { owners: string[]; count: number; id: string; open: Do | null };

const query = send("controller", { type: "Query", number: null });
const ask = ({ owners, open }: Client) =>
  open && owners.length > 0 ? [send(owners[shardOf(open.operation.key)]!, open)] : [];

export const client = defineRole<Client, Message, "poll">({
  name: "client",
  init: () => [{ owners: [], count: 0, id: "", open: null }, query],
  onRequest(state, { id, operation }, { self }) {
    const count = state.count + 1;
    const next: Client = {
      ...state,
      count,
      id,
      open: { type: "Do", client: self, count, operation: operation as Operation },
    };
    return [next, poll, ...ask(next)];
  },
  onMessage: {
    Configuration: (state, { configuration: { owners } }) => [{ ...state, owners }],
    WrongGroup: (state) => [state, query],
    Done: (state, { count, value }) =>
      count === state.open?.count ? [{ ...state, open: null }, reply(state.id, value)] : [state],
  },
  onTimer: { poll: (state) => (state.open ? [state, poll, query, ...ask(state)] : [state]) },
});
