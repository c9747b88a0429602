import { describe, expect, it } from "vitest";
import { judge } from "../claim.ts";
import { claims } from "./claims.ts";
import { drawLegs, outcomesOf, profiles, quantileMs } from "../../src/wars/index.ts";

it("k-staleness holds for other seeds, too", { tags: "deep" }, () => {
  const claim = claims.find(({ id }) => id === "wars.k-staleness")!;
  const tolerance = { ...claim.tolerance, standardErrors: 4.5 };
  for (const seed of [2, 3, 4, 5, 6])
    expect(judge({ ...claim, tolerance }, { seed }).filter(({ holds }) => !holds)).toEqual([]);
});

describe("a wrong model", () => {
  // A mistake in a public reimplementation, in which W makes no difference.
  it("that commits at the first acknowledgement instead of the Wth does not match the table", () => {
    const legs = drawLegs(profiles["lnkd-ssd"], 3, { trials: 20_000, seed: 1 });
    const published = 1.63; // R = 1, W = 2
    const [sound, mutant] = [2, 1].map((w) => quantileMs(outcomesOf(legs, { r: 1, w }).writes, 0.999));
    expect(Math.abs(sound! - published)).toBeLessThan(0.08 * published);
    expect(Math.abs(mutant! - published)).toBeGreaterThan(0.08 * published);
  });
});

it("an unknown profile gives an error with all names", () => {
  expect(() => judge(claims[0]!, { profile: "floppy" })).toThrowError(
    'There is no profile "floppy": choose one of lnkd-ssd, lnkd-disk, ymmr, wan.',
  );
});
