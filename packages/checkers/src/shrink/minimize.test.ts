import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { leastFailing, minimize } from "./minimize.ts";

const items = Array.from({ length: 30 }, (_, i) => i);
const subset = fc.subarray(items);

describe("minimize", () => {
  it("finds exactly the needed items if additional ones do no harm", async () => {
    await fc.assert(
      fc.property(subset, subset, (all, needed) => {
        const given = items.filter((item) => all.includes(item) || needed.includes(item));
        expect(minimize(given, (left) => needed.every((item) => left.includes(item)))).toEqual(needed);
      }),
    );
  });

  it("finds a list that no longer fails without any single item, for any failure", async () => {
    await fc.assert(
      fc.property(subset, fc.func(fc.boolean()), (given, arbitrary) => {
        const fails = (left: readonly number[]) => left.length === given.length || arbitrary(left);
        const left = minimize(given, fails);
        expect(fails(left)).toBe(true);
        if (left.length > 0)
          for (const place of left.keys())
            expect(left.length > 1 && fails(left.toSpliced(place, 1))).toBe(false);
      }),
    );
  });

  it("tests only shorter lists, in the order of the given one", async () => {
    await fc.assert(
      fc.property(subset, fc.func(fc.boolean()), (given, arbitrary) => {
        let shortest = given.length;
        minimize(given, (left) => {
          expect(left.length).toBeLessThan(shortest);
          expect(left.toSorted((a, b) => a - b)).toEqual(left);
          const fails = arbitrary(left);
          if (fails) shortest = left.length;
          return fails;
        });
      }),
    );
  });

  it("needs few tests if one of many items matters", () => {
    let asked = 0;
    minimize(
      Array.from({ length: 1_024 }, (_, i) => i),
      (left) => {
        asked++;
        return left.includes(700);
      },
    );
    expect(asked).toBeLessThan(30);
  });
});

describe("leastFailing", () => {
  const range = fc
    .tuple(fc.integer({ min: -5, max: 40 }), fc.nat(2_000))
    .map(([least, more]) => [least, least + more]);

  it("finds the threshold with at most two tests per bit", async () => {
    await fc.assert(
      fc.property(range, fc.nat(2_100), ([least, most], above) => {
        const threshold = Math.min(least! + above, most!);
        let asked = 0;
        const found = leastFailing(least!, most!, (value) => {
          asked++;
          return value >= threshold;
        });
        expect(found).toBe(threshold);
        expect(asked).toBeLessThanOrEqual(24);
      }),
    );
  });

  it("finds a failing number whose predecessor passes, for any failure", async () => {
    await fc.assert(
      fc.property(range, fc.func(fc.boolean()), ([least, most], arbitrary) => {
        const fails = (value: number) => value === most || arbitrary(value);
        const found = leastFailing(least!, most!, fails);
        expect(fails(found)).toBe(true);
        if (found > least!) expect(fails(found - 1)).toBe(false);
      }),
    );
  });
});
