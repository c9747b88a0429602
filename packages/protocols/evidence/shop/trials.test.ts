import { covered, deep } from "@lightcone/config/covered";
import {
  crash,
  crashRecovery,
  drop,
  durable,
  links,
  restart,
  simulate,
  synchronous,
  systemModel,
} from "@lightcone/simulation";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { nodes } from "../../src/shop/messages.ts";
import { kept, shop } from "../../src/shop/shop.ts";
import { trials } from "./trials.ts";

it("a careful shop sells everything once in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it.each([
  ["sells an order that payment has on disk", true, []],
  ["names the missing assumption if payment answers first", false, [kept]],
])("after a crash of payment, a shop %s", (_, writesFirst, violated) => {
  const { violations } = simulate(shop({ writesFirst }), {
    nodes,
    model: systemModel({
      timing: synchronous({ deltaMs: 10 }),
      failures: crashRecovery({ f: 1 }),
      storage: durable({ write: { afterMs: 5 } }),
    }),
    faults: [crash("payment 1", { atMs: 100 }), restart("payment 1", { atMs: 200 })],
    seed: 1,
  });
  expect(violations.map(({ property }) => property)).toEqual(violated);
});

it("a browser asks again for a lost photo, even if it has one of another visit", () => {
  const { unreached } = simulate(shop({ photos: 2, window: 1, asksAgain: true }), {
    nodes,
    model: systemModel({
      timing: synchronous({ deltaMs: 10 }),
      failures: crashRecovery({ f: 1 }),
      links: links({ loss: 0 }),
    }),
    faults: [
      crash("browser", { inStep: 3, keeping: 0 }),
      restart("browser", { atMs: 50 }),
      drop("browser", "front", { nth: 2 }),
    ],
    seed: 3, // photo 1 is on the browser's disk
  });
  expect(unreached).toEqual([]);
});
