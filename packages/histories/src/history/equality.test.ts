import { canonicalText } from "@lightcone/simulation/parts";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { hashOf, isSame } from "./equality.ts";

const scalars = [null, undefined, true, false, 0, -0, 1, 0.5, 2 ** 32, NaN, "", "1", "?", "null"];
const containers = (items: readonly unknown[]) => [
  [],
  {},
  ...items.flatMap((item) => [[item], [item, 1], [1, item], { 0: item }, { a: item }, { b: item }]),
  ...items.flatMap((item) => [
    { a: item, b: 1 },
    { b: 1, a: item },
    Object.fromEntries([["__proto__", item]]),
    { constructor: item },
  ]),
];

describe("equality of plain data", () => {
  it("agrees with the canonical text on all pairs of similar values, and the same values have the same hash", () => {
    const values = [...scalars, ...containers([...scalars, ...containers([1])])];
    const texts = values.map(canonicalText);
    const wrong = values.flatMap((a, i) =>
      values
        .filter((b, j) => (texts[i] === texts[j] ? !isSame(a, b) || hashOf(a) !== hashOf(b) : isSame(a, b)))
        .map((b) => [a, b]),
    );
    expect(wrong).toEqual([]);
  });

  it("finds any value equal to a copy with sorted keys", async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (value) => {
        const copy: unknown = JSON.parse(canonicalText(value));
        expect([isSame(value, copy), hashOf(copy)]).toEqual([true, hashOf(value)]);
      }),
    );
  });
});
