import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { rumorTrials, epidemicTrials } from "./trials.ts";

describe("in random trials", () => {
  const count = deep(50, 10_000);

  it("every variant of rumor mongering satisfies its properties", () => {
    expect(firstFailure(rumorTrials, { count })).toBeNull();
    covered({ seeds: count });
  });

  it("a simple epidemic reaches all sites", () => {
    expect(firstFailure(epidemicTrials, { count })).toBeNull();
    covered({ seeds: count });
  });
});
