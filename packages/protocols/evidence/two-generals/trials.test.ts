import { covered, deep } from "@lightcone/config/covered";
import { crash, crashRecovery, restart, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { generalTrials, recognizing, trials, validityTrials } from "./trials.ts";
import { payments } from "../../src/two-generals/payments.ts";

it("everything is paid exactly once in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("generals agree in random trials if every letter arrives before dawn", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(generalTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("no general attacks without an order in random trials, even if letters are lost", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(validityTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a shop repeats its unanswered call after a restart", () => {
  const { violations, unreached } = simulate(payments(recognizing), {
    nodes: 2,
    model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: crashRecovery({ f: 1 }) }),
    faults: [crash("A", { atMs: 1 }), restart("A", { atMs: 100 })],
    until: { timeMs: 1_000 },
  });
  expect([violations, unreached]).toEqual([[], []]);
});
