import { describe, expect, it } from "vitest";
import { badKeys, informationLevels } from "../../src/two-generals/random-attack.ts";
import { allDeliveries } from "./random-attack.ts";

describe("information levels", () => {
  it("rise by one per round if nothing is lost", () => {
    expect(
      informationLevels([
        [true, true],
        [true, true],
        [true, true],
      ]),
    ).toEqual([3, 3]);
  });

  it("do not rise without letters, and never differ by more than one", () => {
    expect(informationLevels([[false, false]])).toEqual([0, 0]);
    const apart = allDeliveries(5).map((deliveries) => {
      const [first, second] = informationLevels(deliveries);
      return Math.abs(first - second);
    });
    expect(new Set(apart)).toEqual(new Set([0, 1]));
  });

  it("let the generals disagree for one key if the last letter is lost", () => {
    expect(
      badKeys([
        [true, true],
        [true, false],
      ]),
    ).toBe(1);
    expect(
      badKeys([
        [true, true],
        [true, true],
      ]),
    ).toBe(0);
  });
});
