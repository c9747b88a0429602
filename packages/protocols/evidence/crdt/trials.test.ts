import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { growOnlyTrials, observedRemoveTrials } from "./trials.ts";

describe("in random trials", () => {
  const count = deep(25, 10_000);

  it("all copies of a grow-only set receive all updates", () => {
    expect(firstFailure(growOnlyTrials, { count })).toBeNull();
    covered({ seeds: count });
  });

  it("all copies of an observed-remove set receive all updates", () => {
    expect(firstFailure(observedRemoveTrials, { count })).toBeNull();
    covered({ seeds: count });
  });
});
