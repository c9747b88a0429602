import { defineRole, effects } from "lightcone/simulation";
import {
  type Configuration,
  type Facts,
  type Operation,
  shardOf,
  type SuppliedMessage,
} from "./supplied/cluster.js";

// Stage 1 needs only this function.
// `owners[shard]` is the name of the group that has this shard.
export function rebalance(
  owners: string[],
  groups: string[],
): string[] {
  return [];
}

// The entries of a group's log. For example:
// { type: "Paint"; color: string } | { type: "Erase" }
type Command = never;
// Add your own messages with `|`.
type Message = SuppliedMessage<Command>;
// The names of your timers. For example: "morning" | "evening"
type Timer = never;

const { send, reply, setTimer, cancelTimer } = effects<
  Message,
  Timer
>();

type Group = object;

export const group = defineRole<Group, Message, Timer>({
  name: "group",
  init: () => [{}],
  onMessage: {},
  onTimer: {},
});

export function facts(state: Group): Facts {
  return { configuration: 0, serving: [] };
}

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
