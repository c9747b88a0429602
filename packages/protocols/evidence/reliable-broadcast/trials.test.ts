import { covered, deep } from "@lightcone/config/covered";
import { crash, crashStop, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { brachaTrials, trials } from "./trials.ts";
import { brachaBroadcast } from "../../src/reliable-broadcast/bracha.ts";

it("all correct nodes deliver or none does, in random trials with crashes", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("Bracha's broadcast keeps its properties in random trials with crashes or lies", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(brachaTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("Bracha's broadcast need not deliver at a crashed node", () => {
  const { violations } = simulate(brachaBroadcast({ f: 1 }), {
    nodes: 4,
    model: systemModel({ timing: synchronous({ deltaMs: 10 }), failures: crashStop({ f: 1 }) }),
    faults: [crash("D", { atMs: 0 })],
  });
  expect(violations).toEqual([]);
});
