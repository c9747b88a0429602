import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("DynamoDB keeps its properties in random trials", () => {
  const count = deep(8, 3_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("a new leader of DynamoDB that is paused before it serves shares its lease with no other leader", () => {
  expect(firstFailure(trials, { from: 2_176, count: 1 })).toBeNull();
});

it("a replica of DynamoDB that has just got its items is not replaced at once", () => {
  expect(firstFailure(trials, { from: 4_958, count: 1 })).toBeNull();
});
