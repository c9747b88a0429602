import { draw, stream } from "@lightcone/simulation";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { backoffChoices, backoffMs } from "../../src/profile-call/backoff.ts";
import { allows, called, cooled } from "../../src/profile-call/circuit-breaker.ts";
import {
  backoffPolicies,
  type Breaker,
  closed,
  contend,
  ended,
  goodput,
  meanOf,
} from "../../src/profile-call/index.ts";
import { earn, spend } from "../../src/profile-call/retry-budget.ts";
import { refusalProbability } from "../../src/profile-call/throttling.ts";
import { callsAtTheBottom } from "./retry-layers.ts";

const unit = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
const breaking = { failures: 10, window: 20, coolMs: 1_000 };

describe("backoff", () => {
  it("stays between 0 and the cap, and grows with the draw", async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(...backoffPolicies),
        fc.integer({ min: 1, max: 40 }),
        fc.integer({ min: 5, max: 2_000 }),
        unit,
        unit,
        (policy, retry, previousMs, u, v) => {
          const backoff = { policy, baseMs: 5, capMs: 2_000 };
          const [less, more] = [Math.min(u, v), Math.max(u, v)].map((draw) =>
            backoffMs(backoff, retry, previousMs, draw),
          ) as [number, number];
          expect(less).toBeGreaterThanOrEqual(0);
          expect(more).toBeLessThanOrEqual(2_000);
          expect(more).toBeGreaterThanOrEqual(less);
        },
      ),
      { numRuns: 200 },
    );
  });

  it("doubles, and equal jitter never waits less than half", () => {
    const waits = (policy: (typeof backoffPolicies)[number]) =>
      [1, 2, 3].map((retry) => backoffMs({ policy, baseMs: 5, capMs: 30 }, retry, 5, 0));
    expect(waits("exponential")).toEqual([10, 20, 30]);
    expect(waits("equal jitter")).toEqual([5, 10, 15]);
    expect(waits("full jitter")).toEqual([0, 0, 0]);
    expect(backoffChoices({ policy: "exponential", baseMs: 5, capMs: 30 }, 1, 5)).toEqual([10]);
    expect(backoffChoices({ policy: "full jitter", baseMs: 5, capMs: 30 }, 1, 5)).toHaveLength(10);
  });

  it(
    "on one row: full jitter needs the fewest calls, no backoff the most, and backoff without jitter ten times as long",
    { tags: "deep" },
    () => {
      const runs = 10;
      const [times, calls] = (["timeMs", "calls"] as const).map((figure) =>
        backoffPolicies.map((policy) => {
          const all = Array.from({ length: runs }, (_, seed) =>
            contend({ policy, baseMs: 5, capMs: 2_000 }, 100, seed),
          );
          return all.reduce((sum, contention) => sum + contention[figure], 0) / runs;
        }),
      );
      const [none, exponential, equal, full, decorrelated] = calls!;
      expect([full, equal, decorrelated, exponential, none]).toEqual([...calls!].sort((a, b) => a - b));
      for (const jittered of times!.slice(2)) expect(times![1]).toBeGreaterThan(9 * jittered);
    },
  );
});

describe("retries", () => {
  it("multiply in layers", () => {
    for (const [layers, tries] of [
      [0, 3],
      [1, 3],
      [3, 2],
      [4, 3],
    ] as const)
      expect(callsAtTheBottom(layers, tries)).toBe(tries ** layers);
  });

  it("never exceed the budget, whatever fails", async () => {
    await fc.assert(
      fc.property(fc.array(fc.boolean(), { maxLength: 300 }), (events) => {
        const budget = { earned: 0.1, saved: 10 };
        let purse = 0;
        let requests = 0;
        let retries = 0;
        for (const isRequest of events) {
          if (isRequest) {
            purse = earn(purse, budget);
            requests = requests + 1;
          }
          const left = spend(purse);
          if (!isRequest && left !== null) {
            purse = left;
            retries = retries + 1;
          }
        }
        expect(retries).toBeLessThanOrEqual(budget.earned * requests + 1e-9);
      }),
      { numRuns: 100 },
    );
  });
});

describe("metastable failure", () => {
  const none = { tries: 3, budget: null, dropsExpired: false };
  const budgeted = { ...none, budget: { earned: 0.1, saved: 10 } };
  // The load exceeds the server's capacity for a while, and is the same before and after.
  const hill = [0.6, 1.5, 0.6].map((load, i) => ({ load, seconds: [60, 20, 200][i]! }));

  it("is hysteresis: at the same load, goodput depends on the past, unless there is a retry budget", () => {
    const [without, within] = [none, budgeted].map((remedies) => goodput(hill, remedies, 1));
    for (const good of [without!, within!]) expect(meanOf(good, 0, 60)).toBeGreaterThan(0.55);
    expect(meanOf(without!, 180, 280)).toBeLessThan(0.01);
    expect(meanOf(within!, 180, 280)).toBeGreaterThan(0.55);
  });

  it("ends within 15 seconds at 80% load if requests carry deadlines and retries have a budget", () => {
    const outage = [60, 10, 60].map((seconds, i) => ({ seconds, load: 0.8, isUp: i !== 1 }));
    const good = goodput(outage, { ...budgeted, dropsExpired: true }, 1);
    expect(meanOf(good, 72, 85)).toBeGreaterThan(0.7);
    expect(meanOf(goodput(outage, none, 1), 115, 130)).toBeLessThan(0.01);
  });
});

describe("throttling", () => {
  it("starts when fewer than one in K requests is accepted", () => {
    expect(refusalProbability({ requests: 100, accepts: 50 }, 2)).toBe(0);
    expect(refusalProbability({ requests: 100, accepts: 0 }, 2)).toBe(100 / 101);
    expect(refusalProbability({ requests: 0, accepts: 0 }, 2)).toBe(0);
  });
});

describe("the circuit breaker", () => {
  it("opens, cools, tests one call, and closes or opens again", () => {
    const options = { failures: 2, window: 3, coolMs: 1_000 };
    const failed = (breaker: Breaker) => ended(breaker, false, options);
    const open = failed(failed(closed));
    expect([open.kind, allows(open)]).toEqual(["open", false]);
    expect(ended(open, true, options)).toEqual(open);
    const half = cooled(open);
    expect([half.kind, allows(half), allows(called(half))]).toEqual(["half-open", true, false]);
    expect(ended(called(half), true, options)).toEqual(closed);
    expect(failed(called(half)).kind).toBe("open");
    expect(cooled(closed)).toEqual(closed);
  });

  it("forgets what is older than its window", () => {
    const options = { failures: 2, window: 2, coolMs: 1_000 };
    const outcomes = [false, true, false, true, false];
    expect(outcomes.reduce<Breaker>((breaker, ok) => ended(breaker, ok, options), closed).kind).toBe(
      "closed",
    );
  });

  it("stays closed if one call in 50 fails, and opens if most fail", () => {
    const chance = stream(1, "outcome");
    const opensAt = (failure: number) => {
      let breaker = closed;
      for (let call = 0; call < 20_000; call++) {
        breaker = ended(breaker, draw(chance, call) >= failure, breaking);
        if (breaker.kind === "open") return call;
      }
      return null;
    };
    expect(opensAt(0.02)).toBeNull();
    expect(opensAt(0.8)).toBeLessThan(20);
  });
});
