import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { trials } from "./trials.ts";

it("Dynamo keeps its properties in random trials", () => {
  const count = deep(15, 3_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("replicas of Dynamo may differ for as long as clients write", () => {
  // Two shoppers lose many messages, and therefore still write almost 400 round trips after the last fault.
  expect(firstFailure(trials, { from: 3_781, count: 1 })).toBeNull();
  covered({ seeds: 1 });
});
