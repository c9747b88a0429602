import { defineRole } from "lightcone/simulation";
import { type Facts, type SuppliedMessage } from "./supplied/cluster.ts";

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

// Import `effects`, and get `send`, `reply` and `setTimer` from `effects<Message, Timer>()`.

type Group = object;

export const group = defineRole<Group, Message, Timer>({
  name: "group",
  init: () => [{}],
  onMessage: {},
  onTimer: {},
});

export function facts(_state: Group): Facts {
  return { configuration: 0, serving: [] };
}

type Client = object;

export const client = defineRole<Client, Message, Timer>({
  name: "client",
  init: () => [{}],
  onRequest(state, _request) {
    return [state];
  },
  onMessage: {},
  onTimer: {},
});
