import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashStop,
  duplicate,
  links,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { earlyStopping } from "../../src/flood-set/early-stopping.ts";
import { trials } from "./trials.ts";

it("synchronous consensus satisfies its properties in random trials", () => {
  const count = deep(125, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("early stopping does not mistake a duplicate message for a second node", () => {
  const run = simulate(earlyStopping({ inputs: [0, 1, 1], f: 1 }), {
    nodes: 3,
    model: systemModel({
      timing: synchronous({ deltaMs: 50 }),
      failures: crashStop({ f: 1 }),
      links: links({ duplication: 0 }),
    }),
    faults: [crash("A", { inStep: 1, keeping: 1 }), duplicate("B", "C", { nth: 1 })],
  });
  expect(run.violations).toEqual([]);
});
