import { covered, deep } from "@lightcone/config/covered";
import {
  asynchronous,
  constant,
  delay,
  duplicate,
  links,
  simulate,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";
import { benOr } from "../../src/ben-or/ben-or.ts";

it("all nodes decide, and never differently, in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a duplicate report does not count as a second vote, so two values are never proposed in one phase", () => {
  const nodes = ["A", "B", "C", "D", "E"];
  // A hears 1 from B and C, and E hears 0 from D, twice. All other messages come later.
  const early = ["B to A", "C to A", "D to E"];
  const late = nodes.flatMap((from) =>
    nodes
      .filter((to) => to !== from && !early.includes(`${from} to ${to}`))
      .map((to) => delay(from, to, { nth: 1, forMs: 20 })),
  );
  const run = simulate(benOr({ inputs: [1, 1, 1, 0, 0], f: 2 }), {
    nodes,
    model: systemModel({
      timing: asynchronous(),
      links: links({ duplication: 0, latency: constant({ ms: 5 }) }),
    }),
    faults: [duplicate("D", "E", { nth: 1 }), ...late],
    until: { timeMs: 10 },
  });
  expect(run.violations).toEqual([]);
});
