import { describe, expect, it } from "vitest";
import { exact, mineSelfishly, nakamoto, race, tightThreshold } from "../../src/bitcoin/index.ts";
import { judge } from "../claim.ts";
import { claims } from "./claims.ts";
import { outruns } from "./delay-race.ts";
import { selfishThreshold } from "./selfish-race.ts";

it("claims hold for other seeds too", { tags: "deep" }, () => {
  for (const claim of claims.filter(({ defaults }) => "seed" in defaults)) {
    const tolerance = { ...claim.tolerance, standardErrors: 4.5 };
    const effort = "trials" in claim.defaults ? { trials: 300_000 } : {};
    for (const seed of [2, 3, 4, 5, 6])
      expect(judge({ ...claim, tolerance }, { seed, ...effort }).filter(({ holds }) => !holds)).toEqual([]);
  }
});

describe("a race of 5 blocks against a tenth of the hash power", () => {
  it("agrees with Rosenfeld's formula, and not with Nakamoto's", () => {
    const { value, standardError } = race(0.1, 5, { trials: 200_000, seed: 3 });
    expect(Math.abs(value - exact(0.1, 5)) / standardError).toBeLessThan(4);
    expect(Math.abs(value - nakamoto(0.1, 5)) / standardError).toBeGreaterThan(6);
  });

  it("is won by an attacker with half of the hash power, however long the merchant waits", () => {
    expect([exact(0.5, 50), nakamoto(0.5, 50), exact(0.7, 50)]).toEqual([1, 1, 1]);
  });
});

it.each([0, 0.5])("selfish mining pays above its threshold and not below: γ = %f", (gamma) => {
  const gain = (alpha: number) => mineSelfishly(alpha, gamma, { trials: 400_000, seed: 1 }).value - alpha;
  expect(gain(selfishThreshold(gamma) + 0.02)).toBeGreaterThan(0);
  expect(gain(selfishThreshold(gamma) - 0.02)).toBeLessThan(0);
});

it("below the threshold a longer private chain wins less often, and above it nearly always", () => {
  const wins = (above: number, depth: number) => {
    const alpha = tightThreshold(13, 10) + above;
    const setting = { alpha, spacing: 13, delay: 10, depth, giveUpAt: 20 * 200 };
    return Array.from({ length: 300 }, (_, seed) => outruns(setting, seed)).filter(Boolean).length / 300;
  };
  expect(wins(0.03, 200)).toBeGreaterThanOrEqual(0.99);
  const shallow = wins(-0.05, 10);
  const deeper = wins(-0.05, 50);
  const deepest = wins(-0.05, 200);
  expect(shallow).toBeGreaterThan(deeper!);
  expect(deeper).toBeGreaterThan(deepest!);
});
