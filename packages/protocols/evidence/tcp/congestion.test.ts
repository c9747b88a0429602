import { drop } from "@lightcone/simulation";
import { describe, expect, it } from "vitest";
import { judgeRow } from "../claim.ts";
import { claims } from "./claims.ts";
import { initialWindow, uncongested, widened } from "../../src/tcp/congestion.ts";
import {
  backedOff,
  type Estimate,
  measured,
  opened,
  unmeasured,
} from "../../src/tcp/retransmission-timer.ts";
import { between } from "../../src/tcp/scenarios.ts";

describe("RFC 6298", () => {
  it("(2.1) to (2.3): the timeout follows the average and the variation of the measurements", () => {
    const first = measured(unmeasured, 500);
    expect(first).toMatchObject({ srttMs: 500, rttvarMs: 250, rtoMs: 1_500 });
    expect(measured(first, 700)).toMatchObject({ srttMs: 525, rttvarMs: 237.5, rtoMs: 1_475 });
  });

  it("(2.4), (2.5): at least a second and at most a minute", () => {
    expect(measured(unmeasured, 10).rtoMs).toBe(1_000);
    expect(measured(unmeasured, 100_000).rtoMs).toBe(60_000);
  });

  it("(5.5): doubles with each timeout until there is a measurement", () => {
    let estimate: Estimate = unmeasured;
    const waits = Array.from({ length: 7 }, () => (estimate = backedOff(estimate)).rtoMs / 1_000);
    expect(waits).toEqual([2, 4, 8, 16, 32, 60, 60]);
    expect(measured(estimate, 100).rtoMs).toBe(1_000);
  });

  it("(5.7): data begins with three seconds if the SYN was sent again", () => {
    expect(opened(unmeasured).rtoMs).toBe(1_000);
    expect(opened({ ...unmeasured, rtoMs: 2_000, attempts: 1 }).rtoMs).toBe(3_000);
  });
});

describe("RFC 5681, §3.1", () => {
  it("begins with two to four segments", () => {
    expect([536, 1_460, 4_000].map((mss) => initialWindow(mss) / mss)).toEqual([4, 3, 2]);
  });

  it("doubles the window in each round trip up to ssthresh, then adds one segment", () => {
    let congestion = { ...uncongested(1, 0), ssthresh: 16 };
    const windows = Array.from({ length: 5 }, () => {
      for (let left = congestion.cwnd; left > 0; left--) congestion = widened(congestion, 1, 1);
      return congestion.cwnd;
    });
    expect(windows).toEqual([8, 16, 17, 18, 19]);
  });
});

describe("RFC 6582", () => {
  it("§3.2: repairs several losses in one window without a timeout, one per round trip", () => {
    const run = between(
      { users: { A: { bytes: 40_000 } } },
      { faults: [14, 16, 19].map((nth) => drop("A", "B", { nth })) },
    );
    expect(run.violations).toEqual([]);
    const states = Array.from(
      { length: run.metrics.events },
      (_, event) => run.worldAt(event).nodes[0]!.state!,
    );
    expect(states.every(({ trips }) => trips.attempts === 0)).toBe(true);
    const recovering = states.filter(({ congestion }) => congestion.isRecovering);
    expect(new Set(recovering.map(({ congestion }) => congestion.ssthresh)).size).toBe(1);
    expect(new Set(recovering.map(({ send }) => send.una)).size).toBe(3);
    expect(run.worldAt(run.metrics.events - 1).nodes[1]!.state!.delivered).toEqual([["A1", 0, 40_000]]);
  });
});

const shorter: Readonly<Record<string, number>> = {
  "tcp.congestion-avoidance": 200_000,
  "tcp.congestion": 8_000,
};

it("matches the published rates in shorter transfers, too", { tags: "deep" }, () => {
  for (const claim of claims) {
    const packets = shorter[claim.id];
    const judged = judgeRow(claim, claim.published[0]!, packets ? { packets } : {});
    expect(judged.filter(({ holds }) => !holds)).toEqual([]);
  }
});
