import type { StateView } from "@lightcone/simulation";
import { type RaftEntry, type RaftFacts, readRaftFacts } from "./facts.ts";

/**
 * A `view` for a Raft of any design. Pictures then show each server's role, term and vote, and the logs side by side.
 *
 * @example
 * const _view = raftView((term: number) => ({ role: "candidate", term, votedFor: "A" }));
 * _view(3);
 */
export function raftView<State>(facts: (state: State) => RaftFacts): (state: State) => StateView {
  return (state) => {
    const reported = facts(state);
    const { role, term, votedFor, log, commitIndex, snapshotIndex } = readRaftFacts(reported);
    const entries = log.map((entry) => ({ text: entryText(entry), term: entry?.term }));
    const drawn = reported.log && { log: { entries, committed: commitIndex, first: snapshotIndex + 1 } };
    return { role, term, "voted for": votedFor, ...drawn };
  };
}

/** A short text for an entry of any shape: the operations in it, or else its values. */
export function entryText(entry: RaftEntry): string {
  const { term: _, ...content } = { ...entry };
  const [first, ...others] = operationsIn(content);
  if (first === undefined) return valuesIn(content).join(" ") || "no-op";
  return others.length === 0 ? first : `${first} +${others.length}`;
}

const valuesIn = (data: unknown): unknown[] =>
  typeof data === "object" ? Object.values(data ?? {}).flatMap(valuesIn) : [data];

function operationsIn(data: unknown): string[] {
  if (typeof data !== "object" || data === null) return [];
  const { f, key = "", value, from, to } = data as Readonly<Record<string, unknown>>;
  if (typeof f !== "string") return Object.values(data).flatMap(operationsIn);
  if (f === "write") return [`${textOf(key)}=${textOf(value)}`];
  return [f === "cas" ? `${textOf(key)}:${textOf(from)}→${textOf(to)}` : `${f} ${textOf(key)}`.trim()];
}

const textOf = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));
