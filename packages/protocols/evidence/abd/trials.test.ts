import { covered, deep } from "@lightcone/config/covered";
import { asynchronous, links, scripted, simulate, systemModel, uniform } from "@lightcone/simulation";
import { expect, it } from "vitest";
import { abd } from "../../src/abd/index.ts";
import { requestedOnce } from "../../src/abd/properties.ts";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("ABD behaves like one register in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a write whose request arrives again after the next write happens once if nodes ignore copies", () => {
  const [careful, careless] = [true, false].map((ignoresCopies) =>
    simulate(abd({ ignoresCopies }), {
      nodes: 1,
      model: systemModel({
        timing: asynchronous(),
        links: links({ latency: uniform({ betweenMs: [1, 30] }), duplication: 1 }),
      }),
      workload: scripted([
        { client: "Ann", atMs: 0, at: "A", operation: { f: "write", value: 1 } },
        { client: "Bob", atMs: 25, at: "A", operation: { f: "write", value: 2 } },
        { client: "Bob", atMs: 100, at: "A", operation: { f: "read" } },
      ]),
      seed: 225,
    }),
  );
  expect([careful!.history.at(-1)!.result, careful!.violations]).toEqual([2, []]);
  expect(careless!.history.at(-1)!.result).toBe(1);
  expect(careless!.violations.map(({ property }) => property)).toEqual([requestedOnce]);
});
