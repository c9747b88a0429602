/** Claims about Raft: known mistakes, stale reads, and networks on which no leader lasts. */
import { casRegister, checkLinearizability, explore } from "@lightcone/checkers";
import type { HistoryEvent } from "@lightcone/simulation";
import { linearizable, mutants, type Options, stage } from "../../src/raft/index.ts";
import { howardAndAbraham, leaderChanges } from "../../src/raft/missing-links.ts";
import { claim, type Claim, type Source } from "../claim.ts";
import { hasStableLeader, shapes, withATriangle } from "./missing-links.ts";
import { askTheDeposed, type Reads } from "./stale-reads.ts";

const ongaro: Source = {
  author: "Diego Ongaro and John Ousterhout",
  title: "In search of an understandable consensus algorithm",
  venue: "USENIX ATC",
  year: 2014,
};
const thesis: Source = {
  author: "Diego Ongaro",
  title: "Consensus: bridging theory and practice",
  venue: "Stanford University, dissertation",
  year: 2014,
};
const howard: Source = {
  author: "Heidi Howard and Ittai Abraham",
  title: "Raft does not guarantee liveness in the face of network faults",
  venue: "Decentralized Thoughts",
  year: 2020,
};

const isLinearizable = (history: readonly HistoryEvent[]): boolean =>
  checkLinearizability(casRegister, history).kind === "ok";

/** Whether some order of events violates a property in the mutant's scene, with the broken rule or with Raft's own. */
function isBroken(name: string, rule: string) {
  const { rules, scene, killedBy } = mutants[name]!;
  const { protocol, options } = rule === "broken" ? stage(scene, rules) : stage(scene);
  const history = killedBy === linearizable ? { history: { [linearizable]: isLinearizable } } : {};
  const { verdict, distinct } = explore(protocol, { ...options, ...history });
  if (verdict.kind === "unknown") return { isFound: { value: NaN }, checked: verdict.limit };
  return verdict.kind === "illegal"
    ? { isFound: { value: 1 }, checked: `after ${verdict.counterexample.steps.length - 1} steps` }
    : { isFound: { value: 0 }, checked: `every order of events: ${distinct} states` };
}

/** A claim that exploration finds a mistake if the rule is broken, and none if it is kept. */
const found = (mutant: string, figure: string, about: Pick<Claim, "id" | "sentence" | "source">): Claim =>
  claim({
    ...about,
    published: [
      { at: { rule: "broken" }, figures: { [figure]: 1 } },
      { at: { rule: "kept" }, figures: { [figure]: 0 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { rule: "broken" },
    compute({ rule }) {
      const { isFound, checked } = isBroken(mutant, rule);
      return { figures: { [figure]: isFound }, checked };
    },
  });

/** Whether a client gets a stale read in any of the runs. */
const staleReads = {
  tolerance: { grade: "G0" },
  defaults: { reads: "leader alone", "clock jumps back, ms": 0, seeds: 1_000, seed: 1 },
  compute({ reads, "clock jumps back, ms": jumpMs, seeds, seed }: Record<string, number | string>) {
    const isStale = (_: unknown, i: number) =>
      !isLinearizable(askTheDeposed(reads as Reads, Number(jumpMs), Number(seed) + i));
    const stale = Array.from({ length: Number(seeds) }, isStale).filter(Boolean).length;
    return {
      figures: { "a read is stale": { value: stale > 0 ? 1 : 0 } },
      checked: `${stale} of ${seeds} seeds, 3 servers, one of them cut off`,
    };
  },
} as const;

const kinds: Readonly<Record<string, Partial<Options>>> = {
  "plain Raft": {},
  PreVote: { preVote: true },
  "PreVote and CheckQuorum": { preVote: true, checkQuorum: true },
};

/** The source says that there is no stable leader, and what helps. The counts of leader changes and graphs are ours. */
const stableLeaders = {
  source: howard,
  published: [
    { at: { kind: "plain Raft" }, figures: { "has a stable leader": 0 } },
    { at: { kind: "PreVote" }, figures: { "has a stable leader": 1 } },
    { at: { kind: "PreVote and CheckQuorum" }, figures: { "has a stable leader": 1 } },
  ],
  tolerance: { grade: "G0" },
} as const;

export const claims: readonly Claim[] = [
  found("an old entry is committed by counting (Figure 8)", "a committed entry is lost", {
    id: "raft.figure-8",
    sentence:
      "A leader that commits an entry of an earlier term by counting its copies can lose it. This needs only three servers and no crash.",
    source: ongaro,
  }),

  found("membership changes before an entry of the term is committed (2015)", "a committed entry is lost", {
    id: "raft.membership",
    sentence:
      "A leader that adds or removes a server before it has committed an entry of its own term can lose what was committed.",
    source: {
      author: "Diego Ongaro",
      title: "Bug in single-server membership changes",
      venue: "raft-dev mailing list",
      year: 2015,
    },
  }),

  found("a new leader reads before an entry of its term is committed", "a read is stale", {
    id: "raft.no-op",
    sentence:
      "A new leader that answers reads before it has committed an entry of its own term can return an outdated value.",
    source: thesis,
  }),

  claim({
    ...staleReads,
    id: "raft.reads-at-the-leader",
    sentence:
      "A leader that answers reads without confirming its leadership can return an outdated value; with ReadIndex it never does.",
    source: {
      author: "Kyle Kingsbury",
      title: "Jepsen: etcd and Consul",
      venue: "aphyr.com",
      year: 2014,
    },
    published: [
      { at: { reads: "leader alone" }, figures: { "a read is stale": 1 } },
      { at: { reads: "ReadIndex" }, figures: { "a read is stale": 0 } },
    ],
  }),

  claim({
    ...staleReads,
    defaults: { ...staleReads.defaults, seeds: 300 },
    id: "raft.lease-reads",
    sentence: "Reads under a lease can be stale only if a clock exceeds its bound.",
    source: thesis,
    published: [
      { at: { reads: "lease" }, figures: { "a read is stale": 0 } },
      { at: { reads: "lease", "clock jumps back, ms": 250 }, figures: { "a read is stale": 1 } },
    ],
  }),

  claim({
    ...stableLeaders,
    id: "raft.missing-links",
    sentence:
      "If some servers cannot reach each other, Raft may have no stable leader although a majority is fully connected. With PreVote it has one.",
    defaults: { kind: "plain Raft", seed: 1 },
    compute({ kind, seed }) {
      const changes = leaderChanges(howardAndAbraham, kinds[kind]!, { seed, fromMs: 5_000, forMs: 20_000 });
      return {
        figures: { "has a stable leader": { value: changes === 0 ? 1 : 0 } },
        checked: `${changes} leader changes in 20 seconds, 5 servers`,
      };
    },
  }),

  claim({
    ...stableLeaders,
    id: "raft.every-triangle",
    sentence:
      "There are 636 graphs of five servers in which three reach each other. Many of them leave plain Raft without a stable leader, and none leaves Raft with PreVote without one.",
    published: stableLeaders.published.filter(({ at }) => at.kind !== "PreVote"),
    defaults: { kind: "plain Raft", graphs: "one of each shape", runs: 3, seed: 1 },
    /** Servers differ only in their names, so graphs of one shape differ only by chance. `graphs: "all"` tries every graph. */
    compute({ kind, graphs, runs, seed }) {
      const tried =
        graphs === "all" ? withATriangle.map((graph) => [graph, 1] as const) : shapes(withATriangle);
      const counts = { never: 0, "not always": 0 };
      for (const [graph, count] of tried) {
        const found = Array.from({ length: runs }, (_, i) => hasStableLeader(graph, kinds[kind]!, seed + i));
        if (!found.includes(true)) counts.never += count;
        else if (found.includes(false)) counts["not always"] += count;
      }
      const isStable = counts.never + counts["not always"] === 0;
      return {
        figures: { "has a stable leader": { value: isStable ? 1 : 0 } },
        checked: `${counts.never} of 636 graphs never had one, ${counts["not always"]} not in every run, since it matters who leads first; ${runs} runs of 10 seconds on each of ${tried.length} graphs`,
      };
    },
  }),
];
