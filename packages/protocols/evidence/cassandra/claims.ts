/** Published results about Cassandra: the cost of each level, the staleness of reads, and lost writes. */
import {
  closedLoop,
  executionOf,
  exponential,
  offsetClocks,
  partiallySynchronous,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { adders, addsIn, ways } from "../../src/cassandra/adders.ts";
import { cassandra } from "../../src/cassandra/cassandra.ts";
import { claim, type Claim, type Source } from "../claim.ts";
import { shareOf } from "../estimate.ts";
import { steady } from "../steady.ts";
import { profileNamed } from "../wars/profiles.ts";
import { freshReads, type Measured, readsWithin } from "./staleness.ts";

const documentation: Source = {
  author: "DataStax",
  title: "How do I accomplish lightweight transactions with linearizable consistency?",
  venue: "Apache Cassandra 3.0 documentation",
  year: 2016,
};
const bailis: Source = {
  author: "Peter Bailis, Shivaram Venkataraman, Michael J. Franklin, Joseph M. Hellerstein and Ion Stoica",
  title: "Probabilistically bounded staleness for practical partial quorums",
  venue: "Proceedings of the VLDB Endowment 5(8)",
  year: 2012,
};
const kingsbury: Source = {
  author: "Kyle Kingsbury",
  title: "Jepsen: Cassandra",
  venue: "aphyr.com",
  year: 2013,
};

const latencyMs = 10;

/** Writes to W replicas and reads from R of three, with latencies measured in production. */
const staleness = {
  source: bailis,
  tolerance: { grade: "G2", standardErrors: 4, absolute: 0.0005 },
  defaults: { r: 1, w: 1, profile: "lnkd-disk", afterMs: 0, trials: 10_000, seed: 1 },
  compute: ({ profile, ...measured }: Measured & { readonly profile: string }) => ({
    figures: { fresh: shareOf(freshReads(measured, profileNamed(profile)), measured.trials) },
    checked: `${measured.trials} writes and reads of one run`,
  }),
} as const;

/** The cost of one request to a node that is itself a replica. */
function costOf(f: string, consistency: string) {
  const run = simulate(cassandra(), {
    nodes: 3,
    model: steady(latencyMs),
    workload: closedLoop({
      clients: 1,
      operations: 1,
      mix: [{ operation: { f, key: "x", value: 1, from: null, to: 1, consistency } }],
    }),
    until: { timeMs: 20 * latencyMs },
  });
  const [asked, answered] = run.history;
  return {
    messages: { value: executionOf(run).envelopes.length - 2 },
    "round trips": { value: Math.floor((answered!.at - asked!.at) / (2_000 * latencyMs)) - 1 },
  };
}

export const claims: readonly Claim[] = [
  claim({
    id: "cassandra.round-trips",
    sentence:
      "Between a coordinator and the other replicas a quorum takes one round trip, and a lightweight transaction four.",
    source: documentation,
    published: [
      { at: { f: "write", level: "QUORUM" }, figures: { "round trips": 1 } },
      { at: { f: "read", level: "QUORUM" }, figures: { "round trips": 1 } },
      { at: { f: "cas", level: "SERIAL" }, figures: { "round trips": 4 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { f: "write", level: "QUORUM" },
    compute: ({ f, level }) => ({ figures: costOf(f, level), checked: "one request of one run" }),
  }),

  claim({
    id: "cassandra.messages",
    sentence:
      "A write goes to every replica at every consistency level; a read asks only as many replicas as must answer.",
    source: { ...documentation, title: "How are write requests accomplished?" },
    published: [
      { at: { f: "write", level: "ONE" }, figures: { messages: 4 } },
      { at: { f: "write", level: "ALL" }, figures: { messages: 4 } },
      { at: { f: "read", level: "ONE" }, figures: { messages: 0 } },
      { at: { f: "read", level: "QUORUM" }, figures: { messages: 2 } },
      { at: { f: "read", level: "ALL" }, figures: { messages: 4 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { f: "write", level: "ONE" },
    compute: ({ f, level }) => ({ figures: costOf(f, level), checked: "one request of one run" }),
  }),

  claim({
    ...staleness,
    id: "cassandra.fresh-at-once",
    sentence:
      "The share of reads that return the new value if they start when a write to one of three replicas ends, measured on the store itself.",
    published: [
      { at: { profile: "lnkd-ssd" }, figures: { fresh: 0.974 } },
      { at: { profile: "lnkd-disk" }, figures: { fresh: 0.439 } },
    ],
  }),

  claim({
    ...staleness,
    id: "cassandra.visibility",
    sentence:
      "The time after a write to one of three replicas until 99.9 % of reads return it, measured on the store itself.",
    published: [
      { at: { profile: "lnkd-ssd", afterMs: 1.85 }, figures: { fresh: 0.999 } },
      { at: { profile: "lnkd-disk", afterMs: 45.5 }, figures: { fresh: 0.999 } },
    ],
  }),

  claim({
    id: "cassandra.k-staleness",
    sentence:
      "If each write reaches W random replicas and no others, a read returns one of the last k versions as often as the formula says.",
    source: bailis,
    published: [
      { at: { r: 1, w: 1, k: 1 }, figures: { fresh: 0.3333 } },
      { at: { r: 1, w: 1, k: 3 }, figures: { fresh: 0.7037 } },
      { at: { r: 1, w: 2, k: 1 }, figures: { fresh: 0.6667 } },
      { at: { r: 2, w: 1, k: 2 }, figures: { fresh: 0.8889 } },
    ],
    tolerance: { grade: "G1", standardErrors: 4, absolute: 0.00005 },
    defaults: { r: 1, w: 1, k: 1, trials: 1_500, seed: 1 },
    compute: ({ r, w, k, trials, seed }) => ({
      figures: {
        fresh: shareOf(
          readsWithin({ r, w, afterMs: 0, trials, seed }, exponential({ meanMs: 5 }), k),
          trials,
        ),
      },
      checked: `${trials} writes and reads of one run`,
    }),
  }),

  claim({
    id: "cassandra.lost-adds",
    sentence:
      "Clients that read a set at QUORUM and write it back lose acknowledged elements. With a cell for each element, or with lightweight transactions, they lose none.",
    source: kingsbury,
    published: [
      { at: { way: "read, then write" }, figures: { "loses elements": 1 } },
      { at: { way: "a cell for each" }, figures: { "loses elements": 0 } },
      { at: { way: "compare and set" }, figures: { "loses elements": 0 } },
    ],
    tolerance: { grade: "G0" },
    defaults: { way: "read, then write", offsetMs: 50, seeds: 20 },
    compute({ way, offsetMs, seeds }) {
      let acknowledged = 0;
      let lost = 0;
      for (let seed = 1; seed <= seeds; seed++) {
        const { history } = simulate(cassandra(), {
          nodes: 3,
          model: systemModel({
            timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }),
            clocks: offsetClocks({ withinMs: offsetMs }),
          }),
          workload: adders(ways[way as keyof typeof ways], { clients: 3, adds: 10, lookAtMs: 8_000 }),
          seed,
          trace: false,
          until: { timeMs: 8_200 },
        });
        const adds = addsIn(history);
        acknowledged += adds.acknowledged.length;
        lost += adds.lost.length;
      }
      return {
        figures: {
          "loses elements": { value: lost > 0 ? 1 : 0 },
          "lost share": { value: lost / acknowledged },
        },
        checked: `${seeds} seeds, ${acknowledged} acknowledged adds, ${lost} lost`,
      };
    },
  }),
];
