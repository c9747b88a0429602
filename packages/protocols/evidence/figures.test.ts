/**
 * Functions that compute figures refuse bad arguments with an explanation, instead of returning NaN or running forever.
 */
import { Mistake } from "@lightcone/simulation";
import { expect, test } from "vitest";
import { firstDecision } from "../src/ben-or/index.ts";
import * as bitcoin from "../src/bitcoin/index.ts";
import { unitsOf } from "../src/dynamodb/admission.ts";
import { admitted } from "../src/dynamodb/index.ts";
import * as detectors from "../src/failure-detectors/index.ts";
import {
  silenceAt as detectorsSilenceAt,
  phiAfter as detectorsPhiAfter,
  describeGaps as detectorsDescribeGaps,
} from "../src/failure-detectors/phi.ts";
import { crashPatterns } from "../src/flood-set/index.ts";
import * as gossip from "../src/gossip/index.ts";
import { merkleTree } from "../src/merkle-tree/index.ts";
import { backoffMs as callsBackoffMs } from "../src/profile-call/backoff.ts";
import { anySlow as callsAnySlow, hedgedBeyond as callsHedgedBeyond } from "../src/profile-call/fan-out.ts";
import * as calls from "../src/profile-call/index.ts";
import { refusalProbability as callsRefusalProbability } from "../src/profile-call/throttling.ts";
import { choices as quorumsChoices } from "../src/quorums/availability.ts";
import * as quorums from "../src/quorums/index.ts";
import * as elections from "../src/raft-election/index.ts";
import { meanMessages } from "../src/ring-election/index.ts";
import { megabitsOver } from "../src/tcp/index.ts";
import * as transfer from "../src/transfer/index.ts";
import { oddsOf } from "../src/two-generals/index.ts";
import * as wars from "../src/wars/index.ts";
import {
  growth as bitcoinGrowth,
  lostShare as bitcoinLostShare,
  forkChance as bitcoinForkChance,
  mineWithDelay as bitcoinMineWithDelay,
  outruns as bitcoinOutruns,
} from "./bitcoin/delay-race.ts";
import {
  catchUp as bitcoinCatchUp,
  blocksToWait as bitcoinBlocksToWait,
} from "./bitcoin/double-spend-race.ts";
import { quality as bitcoinQuality } from "./bitcoin/measures.ts";
import {
  selfishRevenue as bitcoinSelfishRevenue,
  selfishThreshold as bitcoinSelfishThreshold,
} from "./bitcoin/selfish-race.ts";
import {
  shiftedExecutions as clocksShiftedExecutions,
  worstOfExtremes as clocksWorstOfExtremes,
  averagingAlgorithm,
} from "./clock-sync/shifting.ts";
import {
  mistakesOfNfdS as detectorsMistakesOfNfdS,
  estimateQuality as detectorsEstimateQuality,
} from "./failure-detectors/nfd-s-quality.ts";
import {
  periodsToDetection as detectorsPeriodsToDetection,
  estimatePeriods as detectorsEstimatePeriods,
} from "./failure-detectors/swim-model.ts";
import { inputVectors } from "./flood-set/crash-patterns.ts";
import { spreadOneByOne as gossipSpreadOneByOne } from "./gossip/epidemic-model.ts";
import {
  residueByEquation as gossipResidueByEquation,
  pushCycles as gossipPushCycles,
} from "./gossip/residue-equation.ts";
import { drawFanOuts as callsDrawFanOuts } from "./profile-call/fan-out.ts";
import { timeInSystem as callsTimeInSystem } from "./profile-call/queue.ts";
import { callsAtTheBottom as callsCallsAtTheBottom } from "./profile-call/retry-layers.ts";
import { sentForEachAccepted as callsSentForEachAccepted } from "./profile-call/throttling.ts";
import { damagedWithoutEnds as transferDamagedWithoutEnds } from "./transfer/hop-costs.ts";
import { transmissionsPerItem as transferTransmissionsPerItem } from "./transfer/stop-and-wait.ts";
import { allDeliveries } from "./two-generals/random-attack.ts";

const push = gossip.simpleEpidemic("push");
const rumor = gossip.pushFeedbackCounter(2);
const few = { trials: 1, seed: 1 };
const many = { trials: 100, seed: 1 };
const setting = { eta: 1, delta: 1, loss: 0.1, meanDelay: 0.1 };
const leaf = { fastMs: 1, straggleMs: 100, stragglers: 0.01 };
const backoff = { policy: "full jitter", baseMs: 5, capMs: 100 } as const;
const latency = { kind: "constant", ms: 5 } as const;
const program = { order: "parallel", timeoutMs: 10, hasFallbacks: false } as const;
const remedies = { tries: 1, budget: null, dropsExpired: false };
const throttled = { capacity: 10, seconds: 200, seed: 1 };
const abc = quorums.majorities(["A", "B", "C"]);
const nodes = Array.from({ length: 40 }, (_, i) => `N${i}`);
const empty = new Float64Array(0);
const cluster = {
  servers: 5,
  failed: 1,
  timeoutMs: [150, 300],
  latencyMs: [1, 2],
  candidateWriteMs: [0, 0],
  voterWriteMs: [0, 0],
  logsDiffer: false,
} as const;
const path = { line: 10, window: 65_535, roundTripMs: 20, loss: 0 };
const outruns = { alpha: 0.4, spacing: 600, delay: 10, depth: 6, giveUpAt: 100 };
const unmined = { blocks: { first: { height: 0 } }, tip: "first" } as never;
const trial = { seed: 1, trial: 1 };
const players = { scheduler: "random", coin: "private" } as const;

/** Calls with bad arguments, by function, each with a part of the expected message. */
const refused: Readonly<Record<string, readonly (readonly [call: () => unknown, says: string])[]>> = {
  growth: [
    [() => bitcoinGrowth(-1, 0), "rate = -1: give a finite number, zero or more"],
    [() => bitcoinGrowth(Infinity, 1), "rate = Infinity"],
  ],
  lostShare: [[() => bitcoinLostShare(1, Infinity), "delay = Infinity"]],
  forkChance: [[() => bitcoinForkChance(NaN, 1), "rate = NaN"]],
  tightThreshold: [[() => bitcoin.tightThreshold(0, 10), "spacing = 0: give a finite number above 0"]],
  mineWithDelay: [
    [() => bitcoinMineWithDelay(0, 1, many), "rate = 0"],
    [() => bitcoinMineWithDelay(1, 1, few), "trials = 1: give a whole number from 2"],
    [
      () => bitcoinMineWithDelay(1, 1e9, many),
      "only 1 came into the chain: give more trials, or a shorter delay",
    ],
  ],
  outruns: [
    [() => bitcoinOutruns({ ...outruns, alpha: 1.5 }, 1), "alpha = 1.5: give a share from 0 to 1"],
    [() => bitcoinOutruns({ ...outruns, giveUpAt: Infinity }, 1), "giveUpAt = Infinity"],
  ],
  catchUp: [[() => bitcoinCatchUp(-0.1, 3), "q = -0.1"]],
  nakamoto: [[() => bitcoin.nakamoto(0.1, 1.5), "z = 1.5: give a whole number"]],
  exact: [[() => bitcoin.exact(0.1, NaN), "z = NaN"]],
  blocksToWait: [
    [
      () => bitcoinBlocksToWait(() => 1, 0.1, 0.001),
      "After 5,000 blocks the chance is still not below 0.001",
    ],
    [() => bitcoinBlocksToWait(bitcoin.exact, 0.1, NaN), "risk = NaN"],
  ],
  race: [[() => bitcoin.race(0.1, 3, few), "trials = 1"]],
  quality: [[() => bitcoinQuality(unmined, "A"), "The chain has no blocks"]],
  selfishRevenue: [[() => bitcoinSelfishRevenue(0.6, 0), "alpha = 0.6: give a share from 0 to 0.5"]],
  selfishThreshold: [[() => bitcoinSelfishThreshold(1.5), "gamma = 1.5"]],
  mineSelfishly: [
    [
      () => bitcoin.mineSelfishly(0.4, 0, { trials: 500, seed: 1 }),
      "trials = 500: give a whole number from 20,000",
    ],
    [() => bitcoin.mineSelfishly(1, 0, { trials: 20_000, seed: 1 }), "give a smaller alpha"],
  ],
  chancesOf: [[() => gossip.chancesOf(1, 1), "sites = 1: give a whole number from 2"]],
  spread: [
    [() => gossip.spread(rumor, 1, gossip.chancesOf(2, 1)), "sites = 1"],
    [() => gossip.spread({ ...rumor, k: NaN }, 20, gossip.chancesOf(20, 1)), "spread({ k }) is NaN"],
  ],
  spreadOneByOne: [
    [() => gossipSpreadOneByOne(push, 0, 1), "sites = 0"],
    [() => gossipSpreadOneByOne({ ...rumor, k: -1 }, 20, 1), "variant.k = -1: give a number from 1"],
  ],
  residueByEquation: [[() => gossipResidueByEquation(-1), "k = -1"]],
  pushCycles: [[() => gossipPushCycles(0), "sites = 0"]],
  silenceAt: [
    [
      () => detectorsSilenceAt(0, { kind: "normal", mean: 100, deviation: 0 }),
      "phi = 0: give a level above 0",
    ],
    [() => detectorsSilenceAt(1, { kind: "exponential", mean: NaN }), "gaps.mean = NaN"],
  ],
  phiAfter: [[() => detectorsPhiAfter(NaN, { kind: "exponential", mean: 100 }), "silence = NaN"]],
  describeGaps: [[() => detectorsDescribeGaps("normal", [], 5), "no gaps to describe: give at least one"]],
  periodsToDetection: [[() => detectorsPeriodsToDetection(1), "nodes = 1"]],
  estimatePeriods: [
    [() => detectorsEstimatePeriods(1, { crashes: 10, seed: 1 }), "nodes = 1"],
    [() => detectorsEstimatePeriods(5, { crashes: 1, seed: 1 }), "crashes = 1"],
  ],
  qualityOf: [
    [
      () => detectors.qualityOf({ ...setting, loss: 1 }),
      "loss = 1: give a share from 0 up to, but not including, 1",
    ],
    [() => detectors.qualityOf({ ...setting, delta: 1e9 }), "give a time from 0 to 1000 times eta"],
    [() => detectors.qualityOf({ ...setting, loss: 0, meanDelay: 0 }), "mistakes are too rare"],
  ],
  mistakesOfNfdS: [
    [
      () =>
        detectorsMistakesOfNfdS(
          { eta: 0, delta: 1, heartbeats: 9 },
          () => 1,
          () => {},
        ),
      "eta = 0",
    ],
  ],
  estimateQuality: [
    [() => detectorsEstimateQuality(setting, { heartbeats: Infinity, seed: 1 }), "heartbeats = Infinity"],
    [
      () =>
        detectorsEstimateQuality({ ...setting, loss: 0, delta: 9 }, { heartbeats: 100, seed: 1 }).duration,
      "With 0 mistakes in 100 heartbeats",
    ],
  ],
  firstDecision: [
    [() => firstDecision({ n: 4, f: 2 }, players, trial), "give firstDecision an f below half of n"],
    [() => firstDecision({ n: 0, f: 0 }, players, trial), "n = 0"],
  ],
  backoffMs: [
    [() => callsBackoffMs(backoff, 1, 5, 2), "u = 2"],
    [() => callsBackoffMs({ ...backoff, baseMs: 0 }, 2_000, 5, 0), "retry = 2000"],
  ],
  contend: [
    [() => calls.contend(backoff, 1e9, 1), "clients = 1000000000: give a whole number from 1 to 1,000"],
  ],
  anySlow: [[() => callsAnySlow(0.1, -1), "leaves = -1"]],
  leafBeyond: [[() => calls.leafBeyond({ ...leaf, fastMs: 0 }, 0), "fastMs = 0"]],
  hedgedBeyond: [[() => callsHedgedBeyond(leaf, { afterMs: -1 }, 0), "hedge.afterMs = -1"]],
  fanOutQuantileMs: [
    [
      () => calls.fanOutQuantileMs(leaf, null, 10, 1),
      "share = 1: give a share from 0 up to, but not including, 1",
    ],
    [() => calls.fanOutQuantileMs({ ...leaf, fastMs: 1e7 }, null, 10, 0.9), "no time up to 1,000,000 ms"],
  ],
  drawFanOuts: [[() => callsDrawFanOuts(leaf, null, 0, 10, 1), "leaves = 0"]],
  goodput: [
    [() => calls.goodput([{ seconds: 1.5, load: 1 }], remedies, 1), "seconds = 1.5"],
    [() => calls.goodput([{ seconds: 1, load: -1 }], remedies, 1), "load = -1: give a load from 0 to 100"],
  ],
  meanOf: [
    [() => calls.meanOf([1, 2], 1, 1), "to = 1: give a whole number from 2 to 2"],
    [() => calls.meanOf([], 0, 1), "no values"],
  ],
  playProgram: [[() => calls.playProgram(program, { latency, failure: 0 }, 0, 1), "trials = 0"]],
  quantileOf: [
    [() => calls.quantileOf(empty, 0.5), "no samples: give at least one"],
    [() => calls.quantileOf(new Float64Array(3), 99), "share = 99: give a share from 0 to 1"],
  ],
  timeInSystem: [[() => callsTimeInSystem(1), "load = 1: give a load from 0 up to, but not including, 1"]],
  playQueue: [[() => calls.playQueue(0, 10, 1), "load = 0"]],
  callsAtTheBottom: [
    [() => callsCallsAtTheBottom(1.5, 3), "layers = 1.5"],
    [() => callsCallsAtTheBottom(50, 3), "3 tries in each of 50 layers are too many"],
  ],
  refusalProbability: [
    [() => callsRefusalProbability({ requests: 1, accepts: 0 }, Infinity), "k = Infinity"],
  ],
  sentForEachAccepted: [
    [
      () => callsSentForEachAccepted(2, 2, { ...throttled, seconds: 20 }),
      "seconds = 20: give a whole number from 121",
    ],
    [() => callsSentForEachAccepted(1e9, 2, throttled), "over 1,000,000,000 requests"],
  ],
  availability: [[() => quorums.availability(abc, 99), "p = 99: give a share from 0 to 1"]],
  thresholdAvailability: [[() => quorums.thresholdAvailability(5_000, 2_501, 0.9), "n = 5000"]],
  choices: [[() => quorumsChoices(-1), "n = -1"]],
  threshold: [[() => quorums.threshold(nodes, 20), "use fewer nodes, or thresholdAvailability"]],
  loadOf: [
    [() => quorums.loadOf(abc, [0, 0, 0]), "give at least one of them a weight above 0"],
    [() => quorums.loadOf(abc, [1, 1, -1]), "a weight = -1"],
  ],
  leastLoad: [
    [() => quorums.leastLoad({ nodes: ["A"], quorums: [] }), "leastLoad needs at least one quorum"],
  ],
  elect: [
    [() => elections.elect({ ...cluster, failed: 5 }, elections.chance(1)), "failed = 5"],
    [() => elections.elect({ ...cluster, timeoutMs: [NaN, 300] }, elections.chance(1)), "timeoutMs[0] = NaN"],
  ],
  splitVoteChance: [[() => elections.splitVoteChance(5, 6, 0.1), "up = 6: give a whole number from 0 to 5"]],
  meanElectionTime: [[() => elections.meanElectionTime(5, 2, 0.1), "needs a majority that is up"]],
  meanMessages: [[() => meanMessages(Infinity), "n = Infinity"]],
  megabitsOver: [
    [() => megabitsOver({ ...path, loss: 1 }), "loss = 1"],
    [() => megabitsOver(path, { segments: 1 }), "segments = 1"],
  ],
  costOfHopRetries: [
    [() => transfer.costOfHopRetries(0, 1), "p = 1: give a share from 0 up to, but not including, 1"],
  ],
  costOfEndToEnd: [[() => transfer.costOfEndToEnd(Infinity, 0.1), "h = Infinity"]],
  damagedWithoutEnds: [[() => transferDamagedWithoutEnds(3, 2), "c = 2"]],
  transmissionsPerItem: [[() => transferTransmissionsPerItem(1, 0), "p = 1"]],
  oddsOf: [[() => oddsOf({ letters: 2, messengers: 1 }, 20), "caught = 20: give a share from 0 to 1"]],
  allDeliveries: [[() => allDeliveries(20), "rounds = 20: give a whole number from 0 to 10"]],
  drawLegs: [[() => wars.drawLegs(wars.profiles.wan, 3, { trials: 0, seed: 1 }), "trials = 0"]],
  freshAfter: [
    [
      () => wars.freshAfter({ writes: empty, reads: empty, staleness: empty }, 10),
      "no outcomes: draw at least one trial",
    ],
  ],
  quantileMs: [[() => wars.quantileMs(empty, 0.5), "no samples: give at least one"]],
  freshWithin: [
    [() => wars.freshWithin({ n: NaN, r: 1, w: 1 }, 1), "N is NaN: give a whole number of replicas"],
    [() => wars.freshWithin({ n: 3, r: 1, w: 1 }, 0.5), "k = 0.5"],
  ],
  countFreshWithin: [
    [() => wars.countFreshWithin({ n: 40, r: 1, w: 1 }, 1, many), "n = 40: give a whole number from 1 to 32"],
  ],
  shiftedExecutions: [[() => clocksShiftedExecutions(0, 50, 20), "n = 0"]],
  worstOfExtremes: [
    [
      () => clocksWorstOfExtremes(averagingAlgorithm(50, 60), 3, 50, 60),
      "u = 60: give a number from 0 to d, which is 50",
    ],
  ],
  inputVectors: [[() => inputVectors(-1, [0, 1]), "n = -1"]],
  crashPatterns: [
    [
      () => crashPatterns(nodes, { f: 2, rounds: 3 }),
      "over 10,000,000 patterns of crashes: take fewer nodes",
    ],
  ],
  merkleTree: [[() => merkleTree({}, 40), "depth = 40"]],
  unitsOf: [[() => unitsOf("get", { sizeKb: NaN }), "sizeKb = NaN"]],
  admitted: [
    [() => admitted([[0, 0]], { unitsPerSecond: 0, control: "global" }), "unitsPerSecond = 0"],
    [() => admitted([[NaN]], { unitsPerSecond: 5, control: "global" }), "asked = NaN"],
  ],
};

test.each(Object.entries(refused))("%s refuses bad arguments", (_, calls) => {
  for (const [call, says] of calls) {
    expect(call).toThrowError(Mistake);
    expect(call).toThrowError(says);
  }
});

test("a simple epidemic with single contacts ends when every site knows the rumor", () => {
  expect(gossipSpreadOneByOne(push, 20, 1)).toBe(0);
});

test("the double-spend formulas work even if the first term of the sum is too small for a double", () => {
  for (const formula of [bitcoin.nakamoto, bitcoin.exact]) {
    expect(formula(0.45, 3_000)).toBeLessThan(1e-6);
    expect(formula(0.49, 1_500)).toBeGreaterThan(formula(0.49, 2_000));
  }
  expect([bitcoin.nakamoto(1, 6), bitcoin.race(1, 6, many).value]).toEqual([1, 1]);
});
