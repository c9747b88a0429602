/**
 * Random trials: heartbeats are eventually perfect, the others notice every crash, and SWIM is accurate if messages are
 * in time.
 */
import { asynchronous, type Run } from "@lightcone/simulation";
import type { Declaration } from "../trials/declaration.ts";
import { traced } from "../trials/judge.ts";
import { objectionsTo, properties } from "../../src/failure-detectors/classes.ts";
import {
  heartbeat,
  type Message,
  type Options,
  type State,
  type Timer,
} from "../../src/failure-detectors/heartbeat.ts";
import * as fresh from "../../src/failure-detectors/nfd-s.ts";
import * as adaptive from "../../src/failure-detectors/phi-accrual.ts";
import { type Output, type Suspicions, suspicionsOf } from "../../src/failure-detectors/suspicions.ts";
import * as group from "../../src/failure-detectors/swim.ts";

const restarts = "a process that has crashed does not recover (Chandra & Toueg 1996, §2.1)";

/** Whether every crash was early enough to be noticed. A crash in the middle of a step can happen at any time. */
const isSettled = ({ crashedAtMs, endedAtMs }: Suspicions): boolean =>
  Object.values(crashedAtMs).every((atMs) => atMs < endedAtMs / 3);

function missedCrash<State extends Output>(run: Run<State>): string | null {
  const history = suspicionsOf(traced(run));
  const missed = properties["strong completeness"](history, history.endedAtMs);
  return missed === null || !isSettled(history) ? null : "a crash is not noticed in the end";
}

function isNotPerfect<State extends Output>(run: Run<State>): string | null {
  const history = suspicionsOf(traced(run));
  const [objection] = Object.keys(objectionsTo("◇P", history, 0.95 * history.endedAtMs));
  return objection === undefined || !isSettled(history) ? null : `no ${objection} in the end`;
}

type Drawn = Omit<Options, "learn">;

export const heartbeatTrials: Declaration<Drawn, State, Message, Timer> = {
  name: "Heartbeats",
  sizes: [1, 2, 3, 4],
  mayBeDown: (nodes) => nodes - 1,
  excludes: {
    restarts,
    "lost messages": "only messages that are sent before GST may be lost (the same, §9.1), as here",
    "no bound on time":
      "without any bound on time, such a detector would solve consensus, which is impossible (the same, §1)",
  },
  steps: 20,
  model: (draws, { model: { timing } }) =>
    timing.kind === "partiallySynchronous" && draws.chance(0.3)
      ? { timing: { ...timing, beforeGst: "lost" } }
      : {},
  options(draws, { roundTripMs }) {
    const periodMs = roundTripMs * draws.whole(5, 15);
    return { periodMs, firstTimeoutMs: periodMs * draws.oneOf([0.1, 1, 3]) };
  },
  protocol: heartbeat,
  readsTrace: true,
  wrong: isNotPerfect,
  // Without requests, a run ends after a fraction of this time. By then, every timeout must be long enough.
  answersWithinMs: ({ roundTripMs }) => 10_000 * roundTripMs,
};

/** Phi accrual may make mistakes forever, because clocks jump and heartbeats are lost, but it notices every crash. */
export const phiTrials: Declaration<adaptive.Options, adaptive.State, adaptive.Message, adaptive.Timer> = {
  name: "Phi accrual",
  sizes: [1, 2, 3],
  mayBeDown: (nodes) => nodes - 1,
  excludes: { restarts },
  steps: 20,
  // The adversary may delay a message for an hour. Then a run would have to last for hours until the last heartbeat arrives.
  model: (_, { model: { timing } }) =>
    timing.kind === "asynchronous"
      ? { timing: asynchronous({ medianMs: timing.medianMs, fairMs: 50 * timing.medianMs }) }
      : {},
  options(draws, { roundTripMs }) {
    const periodMs = roundTripMs * draws.whole(5, 20);
    return {
      periodMs,
      ...draws.oneOf([
        { distribution: "normal", threshold: draws.oneOf([0.3, 1, 3, 8]) },
        { distribution: "exponential", threshold: draws.oneOf([0.3, 1, 3]) }, // a threshold of 8 would wait for 18 gaps
      ] as const),
      window: draws.oneOf([5, 20, 100]),
      floorMs: periodMs * draws.oneOf([0, 0.1]),
    };
  },
  protocol: adaptive.phiAccrual,
  readsTrace: true,
  wrong: missedCrash,
  answersWithinMs: ({ roundTripMs }) => 20_000 * roundTripMs,
};

const accuracy = "no member is declared failed while it is up";
const complete =
  "without a bound on delays, no detector is both accurate and complete, and SWIM chooses completeness (Das, Gupta & Motivala 2002, §2)";

export const swimTrials: Declaration<group.Options, group.State, group.Message, group.Timer> = {
  name: "SWIM",
  sizes: [1, 2, 3, 5],
  mayBeDown: (nodes) => nodes - 1,
  excludes: { restarts, "late messages": complete, "no bound on time": complete, "lost messages": complete },
  steps: 30,
  options(draws, { roundTripMs, model: { clocks } }) {
    const timeoutMs = roundTripMs * draws.oneOf([0.1, 0.5, 1, 2]);
    const fastest = 1 + ("rho" in clocks ? clocks.rho : 0); // the time must suffice on a clock that runs fast
    return { timeoutMs, periodMs: timeoutMs + 2 * roundTripMs * fastest, helpers: draws.whole(0, 3) };
  },
  protocol: (options) => ({
    ...group.swim(options),
    always: {
      [accuracy]: (nodes) =>
        nodes.every(
          ({ up, state }) => !up || nodes.every((other) => !other.up || !state.suspected.includes(other.id)),
        ),
    },
  }),
  answersWithinMs: ({ roundTripMs }) => 400 * roundTripMs,
};

/** If messages are late or lost, SWIM makes mistakes, but all members still notice every crash (§2). */
export const lossySwimTrials: typeof swimTrials = {
  ...swimTrials,
  name: "SWIM with lost and late messages",
  sizes: [1, 2, 3, 4],
  excludes: { restarts },
  protocol: group.swim,
  readsTrace: true,
  wrong: missedCrash,
  // A run lasts for 80 periods after the last fault. Random pings almost never miss a member for that long.
  answersWithinMs: (_, { periodMs }) => 800 * periodMs,
};

/**
 * All other nodes monitor the first one. They permanently suspect it after it crashes, however late its heartbeats
 * arrive. Only the time that this takes depends on synchronized clocks.
 */
export const nfdTrials: Declaration<fresh.Options, fresh.State, fresh.Message, fresh.Timer> = {
  name: "NFD-S",
  sizes: [2, 3, 4],
  mayBeDown: (nodes) => nodes - 1,
  excludes: { restarts },
  steps: 20,
  options: (draws, { roundTripMs }) => ({
    etaMs: roundTripMs * draws.oneOf([0.5, 2, 10]),
    deltaMs: roundTripMs * draws.oneOf([0.1, 1, 5]),
  }),
  protocol: fresh.nfdS,
  readsTrace: true,
  wrong(run) {
    const { nodes, crashedAtMs, suspicions, endedAtMs } = suspicionsOf(traced(run));
    const [monitored, ...monitors] = nodes;
    if (!((crashedAtMs[monitored!] ?? Infinity) < endedAtMs / 3)) return null;
    const suspects = suspicions.filter(({ of, toMs }) => of === monitored && toMs === null);
    const isMissed = monitors.some(
      (node) => crashedAtMs[node] === undefined && !suspects.some(({ by }) => by === node),
    );
    return isMissed ? "a crash is not noticed in the end" : null;
  },
  answersWithinMs: ({ calmAtMs }, { etaMs, deltaMs }) => 20 * calmAtMs + 100 * (etaMs + deltaMs),
};

const returning = { restarts: undefined };

/**
 * Chandra and Toueg leave out processes that recover. In practice processes do, and the detectors then trust them again.
 * Phi accrual and NFD-S may make mistakes forever, so only their properties are checked.
 */
export const returningTrials = {
  heartbeats: { ...heartbeatTrials, excludes: { ...heartbeatTrials.excludes, ...returning } },
  SWIM: { ...lossySwimTrials, excludes: { ...swimTrials.excludes, ...returning }, wrong: isNotPerfect },
  "phi accrual": { ...phiTrials, excludes: returning },
  "NFD-S": { ...nfdTrials, excludes: returning },
};
