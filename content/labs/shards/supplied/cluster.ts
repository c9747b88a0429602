/** What your groups and clients can rely on. */

export const shardCount = 6;

/** The shard of a key, from 0 to 5. */
export const shardOf = (key: string): number =>
  [...key].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % shardCount;

/** `owners[shard]` is the group that owns the shard. The first configuration has the number 1. */
export type Configuration = { number: number; owners: string[] };

export type Operation = { f: "get"; key: string } | { f: "put" | "append"; key: string; value: string };

export type SuppliedMessage<Command> =
  /** From a group to "log": please append this command. It may get lost. */
  | { type: "Propose"; command: Command }
  /** From "log" to every replica of the group, once for each entry and in the same order. */
  | { type: "Committed"; command: Command }
  /** To "controller": asks for a configuration. Null, or a number that does not exist yet, gets the latest. */
  | { type: "Query"; number: number | null }
  /** The controller's answer. */
  | { type: "Configuration"; configuration: Configuration };

export type Facts = {
  /** The number of the configuration that the replica has adopted, or 0 before the first. */
  configuration: number;
  /** The shards on which it would execute an operation now. */
  serving: number[];
};
