import { Mistake, type NodeId } from "@lightcone/simulation";
import { checkedOptions, isRecord } from "@lightcone/simulation/parts";

/** An entry of a log: plain data with a term. Its other fields are free, and are equal on all servers. */
export type RaftEntry = { readonly term: number };

/** The facts that a Raft server reports about its state, whatever shape that state has. */
export type RaftFacts = {
  /** A server that only asks for pre-votes is a follower. */
  readonly role: "follower" | "candidate" | "leader";
  readonly term: number;
  /** The server's vote in this term. A candidate votes for itself. */
  readonly votedFor: NodeId | null;
  /** The entries after the snapshot. The first has the index `snapshotIndex + 1`. Default: none. */
  readonly log?: readonly RaftEntry[];
  /** The index of the last entry that the server knows to be committed, counted from 1. Default 0. */
  readonly commitIndex?: number;
  /** The number of entries that have been removed from the beginning of the log. Default 0. */
  readonly snapshotIndex?: number;
};

/** Checked facts with their defaults, and the index of the last entry. */
export type RaftServer = Required<RaftFacts> & { readonly lastIndex: number };

const fields = ["role", "term", "votedFor", "log", "commitIndex", "snapshotIndex"];
const roles = ["follower", "candidate", "leader"];
const noEntries: readonly RaftEntry[] = [];

/**
 * Checks the result of a facts function and fills in the defaults. Throws a `Mistake` that names the wrong field.
 *
 * @example
 * readRaftFacts({ role: "leader", term: 2, votedFor: "A", log: [{ term: 2 }], snapshotIndex: 10 }).lastIndex;
 */
export function readRaftFacts(facts: RaftFacts): RaftServer {
  if (!isRecord(facts)) refuse("", facts, "an object such as { role, term, votedFor }");
  checkedOptions("The result of facts(state)", facts, fields);
  const { role, term, votedFor, log = noEntries, commitIndex = 0, snapshotIndex = 0 } = facts;
  if (!roles.includes(role)) refuse(".role", role, '"follower", "candidate" or "leader"');
  if (votedFor !== null && typeof votedFor !== "string")
    refuse(".votedFor", votedFor, "a server's name or null");
  if (!Array.isArray(log)) refuse(".log", log, "an array of entries");
  requireCount(".term", term);
  requireCount(".commitIndex", commitIndex);
  requireCount(".snapshotIndex", snapshotIndex);
  return { role, term, votedFor, log, commitIndex, snapshotIndex, lastIndex: snapshotIndex + log.length };
}

export function requireCount(path: string, value: unknown): void {
  if (!Number.isInteger(value) || (value as number) < 0) refuse(path, value, "an integer, 0 or more");
}

function refuse(path: string, value: unknown, expected: string): never {
  const found = typeof value === "number" ? value : JSON.stringify(value);
  throw new Mistake(`facts(state)${path} is ${found}, but it must be ${expected}.`);
}

export const entryAt = ({ log, snapshotIndex }: RaftServer, index: number): RaftEntry | undefined =>
  index > snapshotIndex ? log[index - snapshotIndex - 1] : undefined;
