import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { averagingTrials, cristianTrials, networkTimeTrials } from "./trials.ts";

it("averaging keeps its bound in random trials", () => {
  const count = deep(25, 10_000);
  expect(firstFailure(averagingTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("Cristian's estimates stay within their stated error in random trials", () => {
  const count = deep(25, 10_000);
  expect(firstFailure(cristianTrials, { count })).toBeNull();
  covered({ seeds: count });
});

it("NTP's offsets are wrong by at most half of the delay in random trials", () => {
  const count = deep(25, 10_000);
  expect(firstFailure(networkTimeTrials, { count })).toBeNull();
  covered({ seeds: count });
});
