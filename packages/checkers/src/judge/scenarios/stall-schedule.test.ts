import { expect, test } from "vitest";
import { addStallSeeds, isLate, lookUpStall } from "./stall-schedule.ts";

const usualSeeds = Array.from({ length: 100 }, (_, place) => place + 1);

const listTargets = (kinds) =>
  Array.from({ length: kinds }).flatMap((_, kind) =>
    ["delay", "pause", "crash"].map((way) => ({ kind: `kind ${kind}`, way, isFirstChoice: way === "delay" })),
  );

test.each([1, 5, 8, 40])("the usual seeds stall each of %i kinds in each way and shape", (kinds) => {
  const targets = listTargets(kinds);
  const seeds = addStallSeeds(usualSeeds, 0, targets).filter((seed) => seed < 0 && !isLate(seed));
  const stalls = new Set(seeds.map((seed) => JSON.stringify(lookUpStall(seed, targets))));
  expect(stalls.size).toBe(3 * targets.length);
});

test("a small service gets 60 stalls", () =>
  expect(addStallSeeds(usualSeeds, 0, listTargets(5))).toHaveLength(160));
