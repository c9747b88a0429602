import { covered, deep } from "@lightcone/config/covered";
import { crash, crashStop, simulate, synchronous, systemModel } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { restartTrials, trials } from "./trials.ts";
import { oralMessages } from "../../src/oral-messages/oral-messages.ts";

it("loyal generals agree in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("loyal generals agree in random trials although traitors restart", () => {
  const count = deep(25, 1_000);
  expect(firstFailure(restartTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("if a commander crashes while giving his order, the lieutenants need not obey it", () => {
  const { violations } = simulate(oralMessages({ m: 1, order: "attack" }), {
    nodes: 4,
    model: systemModel({ timing: synchronous({ deltaMs: 50 }), failures: crashStop({ f: 1 }) }),
    faults: [crash("A", { inStep: 1, keeping: 1 })],
  });
  expect(violations).toEqual([]);
});
