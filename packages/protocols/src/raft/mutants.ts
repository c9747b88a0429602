/**
 * Raft with one rule broken: mistakes that real systems made, or that look harmless. Each comes with the property that it
 * violates, and a scene in which an exploration shows this.
 */
import { closedLoop } from "@lightcone/simulation";
import { append, lastOf, type Log, truncate } from "./log.ts";
import { hasSettled } from "./membership.ts";
import {
  electionSafety,
  leaderAppendOnly,
  leaderCompleteness,
  linearizable,
  stateMachineSafety,
} from "./properties.ts";
import { standardRules } from "./raft.ts";
import type { Scene } from "./scene.ts";
import type { Rules } from "./state.ts";

export type BrokenRaft = { readonly rules: Rules; readonly killedBy: string; readonly scene: Scene };

type Entries = Log["entries"];

/** Appends the new entries without checking for conflicts. */
const keepConflicts = (log: Log, after: number, entries: Entries): Log =>
  append(log, ...entries.slice(Math.max(0, lastOf(log).index - after)));

/** Deletes everything after `after`, even if the message is older than the entries there. */
const alwaysTruncate = (log: Log, after: number, entries: Entries): Log =>
  append(truncate(log, after), ...entries);

/** Each client asks its own node: c1 the first, c2 the second. */
const ask = (operations: Readonly<Record<string, unknown>>, retries = 0) =>
  closedLoop({
    clients: Object.keys(operations),
    operations: 1,
    mix: [{ operation: (_: number, client: string) => operations[client] }],
    think: { afterMs: 0 },
    retries,
  });

const twoCandidates: Scene = { terms: [["AC", ""]] };
const setOnce = ask({ c1: { f: "cas", from: null, to: "x" } }, 1);

const broken: Readonly<Record<string, readonly [killedBy: string, Partial<Rules>, Scene]>> = {
  "a vote is not kept on disk": [
    electionSafety,
    { keeps: ({ term, log, snapshot }) => ({ term, votedFor: null, log, snapshot }) },
    { ...twoCandidates, crashes: 1 },
  ],
  "answers do not wait for the disk": [
    electionSafety,
    { waitsForDisk: false },
    { ...twoCandidates, crashes: 1 },
  ],
  "the longer log wins, whatever its terms": [
    leaderCompleteness,
    { isUpToDate: (candidate, own) => candidate.index >= own.index },
    {
      terms: [
        ["A", ""],
        ["C", "B"],
        ["A", ""],
      ],
    },
  ],
  "an old entry is committed by counting (Figure 8)": [
    leaderCompleteness,
    { mayCommit: () => true },
    {
      terms: [
        ["A", ""],
        ["C", ""],
        ["A", "B"],
        ["C", ""],
      ],
      options: { batch: 1 }, // otherwise the no-op arrives in the same message and hides the mistake
    },
  ],
  "conflicting entries are kept": [
    stateMachineSafety,
    { merge: keepConflicts },
    {
      terms: [
        ["A", ""],
        ["C", "AB"],
      ],
      heartbeats: 1,
    },
  ],
  "an old message truncates the log": [
    leaderCompleteness,
    { merge: alwaysTruncate },
    {
      terms: [
        ["A", "B"],
        ["C", ""],
      ],
      options: { noop: false },
      workload: ask({ c1: { f: "write", value: "x" } }),
    },
  ],
  "a follower commits more than the leader has shown it": [
    stateMachineSafety,
    { toCommit: (leadersCommit) => leadersCommit },
    {
      logs: { A: [1, 1], B: [1, 2], C: [1, 2] },
      terms: [
        ["", ""],
        ["", ""],
        ["B", "AC"],
      ],
      heartbeats: 1,
      options: { batch: 1 },
    },
  ],
  "a server votes twice": [electionSafety, { mayVote: () => true }, twoCandidates],
  "a leader does not step down": [
    leaderAppendOnly,
    { stepsDown: (heard, { term, leading }) => leading === null && heard > term },
    {
      terms: [
        ["A", ""],
        ["C", "A"],
      ],
    },
  ],
  "a follower applies what is not committed": [
    leaderCompleteness,
    { toCommit: (_, lastNew) => lastNew },
    {
      nodes: ["A", "B", "C", "D", "E"],
      terms: [
        ["A", "B", "BCD"],
        ["D", "", "CE"],
      ],
    },
  ],
  "a leader reads without asking whether it still is one": [
    linearizable,
    { readsWait: false },
    {
      nodes: ["A", "C", "B"],
      terms: [
        ["A", ""],
        ["C", "B"],
      ],
      workload: ask({ c1: { f: "read" }, c2: { f: "write", value: "x" } }),
    },
  ],
  "a new leader reads before an entry of its term is committed": [
    linearizable,
    { readIndex: (commitIndex) => commitIndex },
    {
      terms: [
        ["A", "B", "B"],
        ["B", "C", "C"],
      ],
      options: { noop: false },
      workload: ask({ c1: { f: "write", value: "x" }, c2: { f: "read" } }),
    },
  ],
  "a request that is repeated is performed again": [
    linearizable,
    { isDone: () => false },
    { nodes: ["A"], terms: [["A", ""]], workload: setOnce },
  ],
  "a snapshot forgets who was answered": [
    linearizable,
    { snapshot: (made) => ({ ...made, sessions: {} }) },
    {
      nodes: ["A"],
      terms: [
        ["A", ""],
        ["A", ""],
      ],
      crashes: 1,
      options: { compactAfter: 1 },
      workload: setOnce,
    },
  ],
  "membership changes before an entry of the term is committed (2015)": [
    leaderCompleteness,
    { mayReconfigure: hasSettled },
    {
      nodes: ["A", "B", "C", "D", "E"],
      terms: [
        ["A", "", "BC"],
        ["B", "C", "ACD"],
        ["A", "", "DE"],
      ],
      options: { voters: ["A", "B", "C", "D"] },
      workload: ask({
        c1: { f: "configure", voters: ["A", "B", "C", "D", "E"] },
        c2: { f: "configure", voters: ["A", "B", "C"] },
      }),
    },
  ],
};

export const mutants: Readonly<Record<string, BrokenRaft>> = Object.fromEntries(
  Object.entries(broken).map(([name, [killedBy, rules, scene]]) => [
    name,
    { rules: { ...standardRules, ...rules }, killedBy, scene },
  ]),
);
