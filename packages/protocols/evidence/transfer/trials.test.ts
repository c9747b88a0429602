import { covered, deep } from "@lightcone/config/covered";
import { describe, expect, it } from "vitest";
import { firstFailure } from "../trials/first-failure.ts";
import { alternatingBitTrials, fileTrials, hopTrials, stopAndWaitTrials, workQueueTrials } from "./trials.ts";

describe("in random trials", () => {
  const count = deep(50, 10_000);

  it("stop-and-wait delivers everything in order", () => {
    expect(firstFailure(stopAndWaitTrials, { count })).toBeNull();
    covered({ seeds: count });
  });

  it("the alternating bit delivers everything in order on links that keep the order", () => {
    expect(firstFailure(alternatingBitTrials, { count })).toBeNull();
    covered({ seeds: count });
  });

  it("a transfer over hops is intact and complete", () => {
    expect(firstFailure(hopTrials, { count })).toBeNull();
    covered({ seeds: count });
  });

  it("a file that the ends check arrives undamaged", () => {
    expect(firstFailure(fileTrials, { count })).toBeNull();
    covered({ seeds: count });
  });

  it("a worker that crashes counts every job once", () => {
    expect(firstFailure(workQueueTrials, { count })).toBeNull();
    covered({ seeds: count });
  });
});
