import { covered, deep } from "@lightcone/config/covered";
import {
  constant,
  crash,
  crashStop,
  type Fault,
  links,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { ricartAgrawala } from "../../src/mutual-exclusion/index.ts";
import { exclusion } from "../../src/mutual-exclusion/properties.ts";
import { timely } from "../../src/mutual-exclusion/ricart-agrawala.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { lamportTrials, ricartAgrawalaTrials, timelyTrials } from "./trials.ts";

it("Lamport's mutual exclusion lets every node in, one at a time, in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(lamportTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("Ricart and Agrawala's algorithm lets every node in, one at a time, in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(ricartAgrawalaTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("with a bound on time, Ricart and Agrawala's algorithm goes on without nodes that have failed", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(timelyTrials, { count })).toBeNull();
  covered({ seeds: count });
});

/** B enters first, and crashes or stays inside. Every message takes 10 ms. */
function runOf(answersWithinMs: number | null, faults: readonly Fault[]) {
  const options = { turns: 1, insideMs: 100, awayMs: 20, answersWithinMs };
  const run = simulate(ricartAgrawala(options), {
    nodes: 2,
    model: systemModel({
      timing: synchronous({ deltaMs: 10 }),
      failures: crashStop({ f: 1 }),
      links: links({ latency: constant({ ms: 10 }) }),
    }),
    faults,
    seed: 2,
  });
  const [a] = run.worldAt(run.metrics.events - 1).nodes;
  return { hasEntered: a!.state!.left === 0, violated: run.violations.map(({ property }) => property) };
}

it("A enters after B has crashed inside only if it knows how long an answer takes", () => {
  const faults = [crash("B", { when: ([, b]) => b?.state?.phase === "inside" })];
  expect(runOf(null, faults)).toEqual({ hasEntered: false, violated: [] });
  expect(runOf(25, faults)).toEqual({ hasEntered: true, violated: [] });
});

it("if answers take longer than A believes, the run names this assumption", () => {
  expect(runOf(15, [])).toEqual({ hasEntered: true, violated: [timely, exclusion] });
});
