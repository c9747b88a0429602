import { defineRole, effects, type Step } from "lightcone/simulation";
import {
  type Configuration,
  type Facts,
  type Operation,
  shardOf,
  type SuppliedMessage,
} from "./supplied/cluster.ts";

export function rebalance(owners: string[], groups: string[]): string[] {
  const load = (name: string) => owners.filter((owner) => owner === name).length;
  const ranked = groups.toSorted((a, b) => load(b) - load(a) || (a < b ? -1 : 1));
  // One place for each shard. If they do not divide evenly, the fullest groups get one more.
  const places = owners.map((_, i) => ranked[i % ranked.length]!);
  const kept = owners.map((owner) =>
    places.includes(owner) ? places.splice(places.indexOf(owner), 1)[0] : null,
  );
  return kept.map((owner) => owner ?? places.shift()!);
}

type Result = string | null;
type Shard = { data: Record<string, string>; sessions: Record<string, { sequence: number; result: Result }> };
type Call = { type: "Call"; client: string; sequence: number; operation: Operation };
// @stage 3
/** A shard on its way to its owner in the configuration with this number. */
type Handoff = { type: "Handoff"; number: number; shard: number; from: string; to: string; content: Shard };
type Received = { type: "Received"; number: number; shard: number };
// @end
type Command =
  | Call
  | Handoff // @stage 3
  | Received // @stage 3
  | { type: "Configuration"; configuration: Configuration };
type Message = SuppliedMessage<Command> | Command | { type: "Answer"; sequence: number; result: Result };
type Timer = "tick" | "retry";

const { send, reply, setTimer, cancelTimer } = effects<Message, Timer>();
const propose = (command: Command) => send("log", { type: "Propose", command });
const nextTick = setTimer("tick", { afterMs: 150 });

type Group = {
  configuration: Configuration;
  /** The shards that the group serves. */
  shards: Record<number, Shard>;
  // @stage 3
  outgoing: Handoff[];
  // @stage 5
  // @else
  // delivered?: Handoff[];
  // @end
  // @end
};
type GroupStep = Step<Group, Message, Timer>;

function perform({ data, sessions }: Shard, { client, sequence, operation }: Call): Shard {
  const old = data[operation.key] ?? "";
  const done = { ...sessions, [client]: { sequence, result: operation.f === "get" ? old : null } };
  if (operation.f === "get") return { data, sessions: done };
  const value = operation.f === "put" ? operation.value : old + operation.value;
  return { data: { ...data, [operation.key]: value }, sessions: done };
}

function execute(state: Group, call: Call): GroupStep {
  const shard = shardOf(call.operation.key);
  const before = state.shards[shard];
  if (!before) return [state];
  const isNew = call.sequence > (before.sessions[call.client]?.sequence ?? 0);
  const after = isNew ? perform(before, call) : before;
  const answer = send(call.client, { type: "Answer", ...after.sessions[call.client]! });
  return [{ ...state, shards: { ...state.shards, [shard]: after } }, answer];
}

// @stage 3
const isWaiting = ({ configuration, shards }: Group, self: string) =>
  configuration.owners.some((owner, shard) => owner === self && !shards[shard]);

const mayAdopt = (state: Group, { number }: Configuration, self: string) =>
  number === state.configuration.number + 1 && !isWaiting(state, self);

const handOver = (outgoing: Handoff[]) => outgoing.map((handoff) => send(handoff.to, handoff));

// @stage 4
const packed = ({ data, sessions }: Shard): Shard => ({ data, sessions });
// @else
// const packed = ({ data }: Shard): Shard => ({ data, sessions: {} });
// @end

function adopt(state: Group, configuration: Configuration, self: string): GroupStep {
  if (!mayAdopt(state, configuration, self)) return [state];
  const { number, owners } = configuration;
  const shards: Group["shards"] = {};
  const leaving: Handoff[] = [];
  for (const [shard, to] of owners.entries()) {
    const content = number === 1 && to === self ? { data: {}, sessions: {} } : state.shards[shard];
    if (!content) continue;
    if (to === self) shards[shard] = content;
    else leaving.push({ type: "Handoff", number, shard, from: self, to, content: packed(content) });
  }
  return [
    { ...state, configuration, shards, outgoing: [...state.outgoing, ...leaving] },
    ...handOver(leaving),
  ];
}

function install(state: Group, { number, shard, from, content }: Handoff): GroupStep {
  if (number > state.configuration.number) return [state];
  const received = send(from, { type: "Received", number, shard });
  const isAwaited = number === state.configuration.number && !state.shards[shard];
  return [isAwaited ? { ...state, shards: { ...state.shards, [shard]: content } } : state, received];
}

function forget(state: Group, { number, shard }: Received): GroupStep {
  const outgoing = state.outgoing.filter((other) => other.number !== number || other.shard !== shard);
  // @stage 5
  return [{ ...state, outgoing }];
  // @else
  // const done = state.outgoing.filter((handoff) => !outgoing.includes(handoff));
  // return [{ ...state, outgoing, delivered: [...(state.delivered ?? []), ...done] }];
  // @end
}
// @else
// const mayAdopt = (state: Group, { number }: Configuration, self: string) =>
//   number === 1 && state.configuration.number === 0;
//
// function adopt(state: Group, configuration: Configuration, self: string): GroupStep {
//   if (!mayAdopt(state, configuration, self)) return [state];
//   const shards: Group["shards"] = {};
//   for (const [shard, owner] of configuration.owners.entries())
//     if (owner === self) shards[shard] = { data: {}, sessions: {} };
//   return [{ configuration, shards }];
// }
// @end

const initial: Group = {
  configuration: { number: 0, owners: [] },
  shards: {},
  outgoing: [], // @stage 3
};

export const group = defineRole<Group, Message, Timer>({
  name: "group",
  init: () => [initial, nextTick],

  onMessage: {
    Call: (state, call) => [state, propose(call)],
    Handoff: (state, handoff) => [state, propose(handoff)], // @stage 3
    Received: (state, received) => [state, propose(received)], // @stage 3
    Configuration: (state, message, { self }) =>
      mayAdopt(state, message.configuration, self) ? [state, propose(message)] : [state],

    // Only this handler changes the state, so all replicas stay equal.
    Committed(state, { command }, { self }) {
      if (command.type === "Call") return execute(state, command);
      if (command.type === "Handoff") return install(state, command); // @stage 3
      if (command.type === "Received") return forget(state, command); // @stage 3
      return adopt(state, command.configuration, self);
    },
  },

  onTimer: {
    tick: (state) => [
      state,
      nextTick,
      send("controller", { type: "Query", number: state.configuration.number + 1 }),
      ...handOver(state.outgoing), // @stage 3
    ],
  },
});

export const facts = (state: Group): Facts => ({
  configuration: state.configuration.number,
  serving: Object.keys(state.shards).map(Number),
});

type Client = { owners: string[]; sequence: number; pending: { id: string; call: Call } | null };

const retryLater = setTimer("retry", { afterMs: 150 });
const askController = send("controller", { type: "Query", number: null });

function attempt(state: Client): Step<Client, Message, Timer> {
  if (!state.pending) return [state];
  const owner = state.owners[shardOf(state.pending.call.operation.key)];
  return [state, retryLater, owner ? send(owner, state.pending.call) : askController];
}

export const client = defineRole<Client, Message, Timer>({
  name: "client",
  init: () => [{ owners: [], sequence: 0, pending: null }],

  onRequest(state, { id, operation }, { self }) {
    const sequence = state.sequence + 1;
    const call: Call = { type: "Call", client: self, sequence, operation: operation as Operation };
    return attempt({ ...state, sequence, pending: { id, call } });
  },

  onMessage: {
    Configuration: (state, { configuration }) => attempt({ ...state, owners: configuration.owners }),
    Answer(state, { sequence, result }) {
      if (!state.pending || sequence !== state.sequence) return [state];
      return [{ ...state, pending: null }, cancelTimer("retry"), reply(state.pending.id, result)];
    },
  },

  // Silence may mean that the shard has moved.
  onTimer: { retry: (state) => [state, retryLater, askController] },
});
