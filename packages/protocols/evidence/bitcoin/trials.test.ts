import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashRecovery,
  restart,
  scripted,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { bitcoin } from "../../src/bitcoin/bitcoin.ts";
import { trials } from "./trials.ts";

it("Bitcoin keeps its promises in random trials", () => {
  const count = deep(25, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a wallet remembers its payments across a restart, and uses other coins for the next one", () => {
  const minuteMs = 60_000;
  const pay = (atMs: number) => ({
    client: "Ann",
    atMs,
    at: "A",
    operation: { f: "pay", to: "B", amount: 30 },
  });
  const run = simulate(bitcoin({ power: { A: 1 }, maturity: 1, confirmations: 1 }), {
    nodes: 2,
    model: systemModel({ timing: synchronous({ deltaMs: 100 }), failures: crashRecovery({ f: 1 }) }),
    workload: scripted([pay(60 * minuteMs), pay(60 * minuteMs + 3_000)]),
    faults: [crash("A", { atMs: 60 * minuteMs + 1_000 }), restart("A", { atMs: 60 * minuteMs + 2_000 })],
    seed: 1,
    until: { timeMs: 180 * minuteMs },
  });
  expect(run.worldAt(run.metrics.events - 1).nodes[1]!.state!.delivered).toHaveLength(2);
});
