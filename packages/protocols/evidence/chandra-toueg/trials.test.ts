import { covered, deep } from "@lightcone/config/covered";
import { expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { anyDetectorTrials, trials } from "./trials.ts";

it("with heartbeats all nodes decide, and never differently, in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(trials, { count })).toBeNull();
  covered({ seeds: count });
});

it("with any detector no two nodes decide differently in random trials", () => {
  const count = deep(50, 10_000);
  expect(firstFailure(anyDetectorTrials, { count })).toBeNull();
  covered({ seeds: count });
});
