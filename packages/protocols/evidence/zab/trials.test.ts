import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { lastingTrials, trials } from "./trials.ts";

it.each([
  [trials.name, trials, deep(25, 3_000)],
  [lastingTrials.name, lastingTrials, deep(10, 2_000)],
])("%s keeps its properties in random trials", (_, declaration, count) => {
  expect(firstFailure(declaration, { count })).toBeNull();
  covered({ seeds: count });
});
