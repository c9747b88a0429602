import { expect, it } from "vitest";
import { drawLegs, freshAfter, outcomesOf, profiles } from "../../src/wars/index.ts";
import { shareOf } from "../estimate.ts";
import { freshReads } from "./staleness.ts";

it("the store's reads are as fresh as the WARS model predicts, whenever they begin", { tags: "deep" }, () => {
  const trials = 4_000;
  const disk = profiles["lnkd-disk"];
  const legs = drawLegs(disk, 3, { trials: 100_000, seed: 1 });
  for (const [r, w] of [
    [1, 1],
    [1, 2],
  ] as const) {
    const model = outcomesOf(legs, { r, w });
    for (const afterMs of [0, 2, 10]) {
      const measured = shareOf(freshReads({ r, w, afterMs, trials, seed: 1 }, disk), trials);
      const off = Math.abs(measured.value - freshAfter(model, afterMs));
      expect(off, `R = ${r}, W = ${w}, ${afterMs} ms later`).toBeLessThan(4 * measured.standardError);
    }
  }
});

it("rejects a profile with replicas at other sites", () => {
  const measured = { r: 1, w: 1, afterMs: 0, trials: 1, seed: 1 };
  expect(() => freshReads(measured, profiles.wan)).toThrowError("These replicas are at one site");
});
