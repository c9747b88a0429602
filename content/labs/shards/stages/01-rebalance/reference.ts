import { defineRole, effects } from "lightcone/simulation";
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

// The entries of a group's log. For example: { type: "Paint"; color: string } | { type: "Erase" }
type Command = never;
// Add your own messages with `|`.
type Message = SuppliedMessage<Command>;
// The names of your timers. For example: "morning" | "evening"
type Timer = never;

const { send, reply, setTimer, cancelTimer } = effects<Message, Timer>();

type Group = {};

export const group = defineRole<Group, Message, Timer>({
  name: "group",
  init: () => [{}],
  onMessage: {},
  onTimer: {},
});

export function facts(state: Group): Facts {
  return { configuration: 0, serving: [] };
}

type Client = {};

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
