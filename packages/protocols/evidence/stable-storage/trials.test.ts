import { covered, deep } from "@lightcone/config/covered";
import { duplicate, links, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { bank } from "../../src/stable-storage/bank.ts";
import { bankTrials, trials } from "./trials.ts";

it("no term has two leaders in random trials", () => {
  const count = deep(125, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a bank with a write-ahead log loses neither money nor payments in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(bankTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it.each([
  ["once if payments have numbers", 100, 10],
  ["twice if they have none", null, 20],
])("a bank that gets an order twice pays %s", (_, retryMs, bob) => {
  const run = simulate(bank(undefined, { payments: 1, retryMs }), {
    nodes: 2,
    model: systemModel({ timing: synchronous({ deltaMs: 10 }), links: links({ duplication: 0 }) }),
    faults: [duplicate("B", "A", { nth: 1 })],
    seed: 1,
  });
  expect(run.worldAt(run.metrics.events - 1).nodes[0]!.state!.bank.bob).toBe(bob);
});
