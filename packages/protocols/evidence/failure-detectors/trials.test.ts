import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashRecovery,
  type Protocol,
  restart,
  simulate,
  skew,
  stepping,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import type { Tagged } from "@lightcone/simulation/parts";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import {
  heartbeatTrials,
  lossySwimTrials,
  nfdTrials,
  phiTrials,
  returningTrials,
  swimTrials,
} from "./trials.ts";
import { heartbeat } from "../../src/failure-detectors/heartbeat.ts";
import { nfdS } from "../../src/failure-detectors/nfd-s.ts";
import { phiAccrual } from "../../src/failure-detectors/phi-accrual.ts";
import { type Output, suspicionsOf } from "../../src/failure-detectors/suspicions.ts";
import { swim } from "../../src/failure-detectors/swim.ts";

it("heartbeats are eventually perfect in random trials", () => {
  const count = deep(10, 10_000);
  expect(firstFailure(heartbeatTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("SWIM suspects no running member in random trials", () => {
  const count = deep(10, 10_000);
  expect(firstFailure(swimTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("SWIM notices every crash in random trials with lost and late messages", () => {
  const count = deep(12, 5_000);
  expect(firstFailure(lossySwimTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("phi accrual notices every crash in random trials", () => {
  const count = deep(10, 10_000);
  expect(firstFailure(phiTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("NFD-S notices every crash in random trials", () => {
  const count = deep(10, 10_000);
  expect(firstFailure(nfdTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("the detectors survive random trials with nodes that return", { tags: "deep" }, () => {
  const count = 250;
  expect(firstFailure(returningTrials.heartbeats, { count })).toBeNull();
  expect(firstFailure(returningTrials.SWIM, { count })).toBeNull();
  expect(firstFailure(returningTrials["phi accrual"], { count })).toBeNull();
  expect(firstFailure(returningTrials["NFD-S"], { count })).toBeNull();
  covered({ seeds: 4 * count });
});

it.each([
  ["heartbeats", heartbeat()],
  ["SWIM", swim()],
  ["phi accrual", phiAccrual()],
  ["NFD-S", nfdS({ etaMs: 100, deltaMs: 50 })],
])("%s notice the second crash of a node that returned", (_, protocol) => {
  const run = simulate(protocol as Protocol<Output, Tagged, string>, {
    nodes: 2,
    model: systemModel({ timing: synchronous({ deltaMs: 20 }), failures: crashRecovery({ f: 1 }) }),
    faults: [
      crash("A", { atMs: 1_010 }),
      restart("A", { atMs: 2_010 }),
      crash("B", { atMs: 3_010 }),
      restart("B", { atMs: 4_010 }),
      crash("A", { atMs: 5_010 }),
    ],
    until: { timeMs: 6_000 },
  });
  const ofA = suspicionsOf(run).suspicions.filter(({ of, fromMs }) => of === "A" && fromMs > 1_000);
  const suspectsAt = (timeMs: number) =>
    ofA.some(({ fromMs, toMs }) => fromMs <= timeMs && timeMs < (toMs ?? Infinity));
  expect(run.violations).toEqual([]);
  expect([2_000, 3_000, 5_000, 5_999].map(suspectsAt)).toEqual([true, false, false, true]);
});

it("phi accrual continues after a clock is set back between two heartbeats", () => {
  const { violations } = simulate(phiAccrual({ window: 1 }), {
    nodes: 2,
    model: systemModel({
      timing: synchronous({ deltaMs: 20 }),
      clocks: stepping({ errorMs: 500, everyMs: 3_600_000 }),
    }),
    faults: [skew("A", { atMs: 250, byMs: -500 })],
    until: { timeMs: 1_000 },
  });
  expect(violations).toEqual([]);
});

it("a single member pings nobody", () => {
  const { metrics } = simulate(swim(), {
    nodes: 1,
    model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
    until: { timeMs: 1_000 },
  });
  expect(metrics.sent).toBe(0);
});
