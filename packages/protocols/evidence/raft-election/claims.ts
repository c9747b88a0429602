/** Claims about how long Raft takes to elect a leader. */
import { Mistake } from "@lightcone/simulation";
import { type Between, chance, type Cluster, elect } from "../../src/raft-election/elect.ts";
import { meanElectionTime } from "../../src/raft-election/split-votes.ts";
import { Mean } from "../../src/shared/estimate.ts";
import { claim, type Claim, type Figure, type Row, type Source } from "../claim.ts";
import { shareOf } from "../estimate.ts";

const ongaro: Source = {
  author: "Diego Ongaro",
  title: "Consensus: bridging theory and practice",
  venue: "Stanford University, dissertation, chapter 9",
  year: 2014,
};

/**
 * Times are ranges in milliseconds, such as "150-300". The leader crashes between two heartbeats, which are half of the shortest
 * timeout apart, or right at a heartbeat.
 */
const defaults = {
  servers: 5,
  failed: 1,
  timeouts: "100-200",
  latency: "10-10",
  candidateWrite: "0-0",
  voterWrite: "0-0",
  logs: "same",
  crash: "between heartbeats",
  runs: 100_000,
  seed: 1,
};
type Setting = typeof defaults;

function range(name: string, text: string): Between {
  const [low, high = low] = text.split("-").map(Number);
  if (low === undefined || !(low >= 0 && high! >= low))
    throw new Mistake(`${name} is "${text}": give a range in milliseconds, such as "150-300".`);
  return [low, high!];
}

function clusterOf(setting: Setting): Cluster {
  const { servers, failed } = setting;
  if (!(failed >= 0 && 2 * (servers - failed) > servers))
    throw new Mistake(`With ${failed} of ${servers} servers down no majority is left to elect a leader.`);
  return {
    servers,
    failed,
    timeoutMs: range("timeouts", setting.timeouts),
    latencyMs: range("latency", setting.latency),
    candidateWriteMs: range("candidateWrite", setting.candidateWrite),
    voterWriteMs: range("voterWrite", setting.voterWrite),
    logsDiffer: setting.logs === "different",
  };
}

/** Simulates many elections: the time without a leader, the share of split first votes, and the time of the first timeout. */
function play(setting: Setting): Readonly<Record<string, Figure>> {
  const { runs, seed, crash } = setting;
  const cluster = clusterOf(setting);
  const [shortest, longest] = cluster.timeoutMs;
  const next = chance(seed);
  const downMs = new Mean();
  const firstTimeout = new Mean();
  let split = 0;
  let early = 0;
  const sorted = Float64Array.from({ length: runs }, () => {
    const { electedMs, firstTimeoutMs, terms } = elect(cluster, next);
    const first = (firstTimeoutMs - shortest) / (longest - shortest);
    const down = electedMs - (crash === "at a heartbeat" ? 0 : (next() * shortest) / 2);
    firstTimeout.add(first);
    downMs.add(down);
    if (terms > 1) split++;
    if (first <= 1 / 4) early++;
    return down;
  }).sort();
  const within = (share: number): Figure => ({ value: sorted[Math.floor(share * runs)]! });
  return {
    "first vote split": shareOf(split, runs),
    "first timeout": firstTimeout.estimate,
    "in the first quarter": shareOf(early, runs),
    "mean, ms": downMs.estimate,
    "p50, ms": within(0.5),
    "p90, ms": within(0.9),
    "p99, ms": within(0.99),
    "p99.9, ms": within(0.999),
  };
}

const elections = {
  source: ongaro,
  defaults,
  compute: (setting: Setting) => ({ figures: play(setting), checked: `${setting.runs} elections` }),
};

const split = (servers: number, up: number, latency: string, share: number): Row => ({
  at: { servers, failed: servers - up, latency },
  figures: { "first vote split": share },
});

const wan = (failed: number, figures: Row["figures"]): Row => ({
  at: { failed, timeouts: "300-600", latency: "30-40", crash: "at a heartbeat" },
  figures,
});

/** The median and the mean for each range of timeouts, read from the thesis's figures. */
const lan: readonly (readonly [timeouts: string, median: number, mean: number])[] = [
  ["150-151", 1_199, 1_537],
  ["150-155", 287, 345],
  ["150-175", 141, 164],
  ["150-300", 171, 181],
  ["12-24", 30, 35],
  ["50-100", 67, 71],
  ["100-200", 120, 125],
];

/**
 * Three fitted parameters: the mean write time of candidates, that of voters, and the spread of both (from 0.1 to 1.9 times the
 * mean).
 */
const disk = { candidateWrite: "0.35-6.65", voterWrite: "0.6-11.4" };

export const claims: readonly Claim[] = [
  claim({
    ...elections,
    id: "raft-election.split-votes",
    sentence:
      "Split votes are more frequent if messages take longer compared with the range of timeouts, and if fewer servers are up.",
    published: [
      split(5, 4, "1-1", 0.0006),
      split(5, 4, "10-10", 0.052),
      split(5, 4, "20-20", 0.181),
      split(5, 3, "20-20", 0.488),
      split(9, 7, "20-20", 0.148),
      split(9, 6, "20-20", 0.345),
      split(9, 5, "20-20", 0.672),
      split(7, 6, "20-20", 0.099),
      split(9, 5, "10-10", 0.41),
    ],
    tolerance: { grade: "G1", standardErrors: 4, absolute: 0.0005 },
  }),

  claim({
    ...elections,
    id: "raft-election.varying-latency",
    sentence: "With a varying latency, votes are split about as often as with its mean.",
    published: [split(5, 4, "10-20", 0.16), split(5, 3, "10-20", 0.39), split(9, 5, "10-20", 0.556)],
    tolerance: { grade: "G2", standardErrors: 4, absolute: 0.005 },
  }),

  claim({
    ...elections,
    id: "raft-election.first-timeout",
    sentence:
      "The first of s timeouts comes after the share 1 / (s + 1) of their range on average, with four servers mostly in its first quarter.",
    published: [
      { at: { failed: 1 }, figures: { "first timeout": 1 / 5, "in the first quarter": 0.684 } },
      { at: { failed: 0 }, figures: { "first timeout": 1 / 6 } },
    ],
    tolerance: { grade: "G1", standardErrors: 4, absolute: 0.0005 },
  }),

  claim({
    id: "raft-election.mean-time",
    sentence:
      "With timeouts between ten and twenty times the latency, electing a new leader takes less than twenty times the latency on average.",
    source: ongaro,
    published: [
      { at: { servers: 5, failed: 1 }, figures: { formula: 12.2, drawn: 12.2 } },
      { at: { servers: 5, failed: 2 }, figures: { formula: 17, drawn: 17 } },
      { at: { servers: 9, failed: 4 }, figures: { formula: 19.95, drawn: 19.95 } },
    ],
    tolerance: { grade: "G3", relative: 0.04 },
    defaults: { servers: 5, failed: 1, runs: 100_000, seed: 1 },
    compute({ servers, failed, runs, seed }) {
      const { "mean, ms": mean } = play({ ...defaults, servers, failed, runs, seed });
      const formula = 10 * meanElectionTime(servers, servers - failed, 0.1);
      return {
        figures: { formula: { value: formula }, drawn: { value: mean!.value / 10 } },
        checked: `formula, and ${runs} elections`,
      };
    },
  }),

  claim({
    ...elections,
    id: "raft-election.wan",
    sentence: "On a wide-area network, electing a new leader takes less than half a second on average.",
    published: [
      wan(0, { "mean, ms": 430, "p50, ms": 410, "p90, ms": 489 }),
      wan(1, { "mean, ms": 469, "p50, ms": 423, "p90, ms": 562 }),
    ],
    tolerance: { grade: "G3", relative: 0.02 },
  }),

  claim({
    ...elections,
    id: "raft-election.wan-slowest",
    sentence:
      "One in a thousand of these elections takes 1.4 s, and three seconds if two of five servers are down.",
    published: [
      wan(0, { "p99, ms": 833, "p99.9, ms": 985 }),
      wan(1, { "p99, ms": 1_005, "p99.9, ms": 1_385 }),
      wan(2, { "mean, ms": 650, "p99.9, ms": 3_000 }),
    ],
    tolerance: { grade: "G3", relative: 0.12 },
  }),

  claim({
    ...elections,
    id: "raft-election.lan",
    sentence:
      "Five milliseconds of randomness cut the median downtime from many seconds to 0.3 s, and 50 ms more than halve it again. Three parameters are fitted: how long candidates and voters write to disk, and how much that varies.",
    published: lan.map(([timeouts, median, mean]) => ({
      at: { timeouts, latency: "0.2-0.2", logs: "different", ...disk },
      figures: { "p50, ms": median, "mean, ms": mean },
    })),
    tolerance: { grade: "G4", relative: 0.15 },
  }),
];
