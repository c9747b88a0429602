import { covered, deep } from "@lightcone/config/covered";
import { drifting, optionsOf, simulate } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { agreement } from "../../src/slow-nodes/properties.ts";
import { slowNodes } from "../../src/slow-nodes/slow-nodes.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { lateRiser } from "./runs.ts";
import { trials } from "./trials.ts";

it("consensus among slow nodes terminates and agrees in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a node whose clock runs fast must wait longer, or two nodes decide differently", () => {
  const options = optionsOf(lateRiser(120));
  const model = { ...options.model, clocks: drifting({ rho: 0.3 }) };
  const [careful, careless] = [0.3, 0].map((rho) =>
    simulate(slowNodes({ inputs: [0, 0, 1], rho }), { ...options, model }),
  );
  expect(careful!.violations).toEqual([]);
  expect(careless!.violations.map(({ property }) => property)).toEqual([agreement]);
});
