import * as fc from "fast-check";
import { expect, it } from "vitest";
import { absent, PairTable } from "./pair-table.ts";

it("a pair table is a map from pairs", async () => {
  const entry = fc.tuple(fc.nat({ max: 40 }), fc.nat({ max: 40 }), fc.nat());
  await fc.assert(
    fc.property(fc.array(entry, { maxLength: 600 }), (entries) => {
      const ours = new PairTable();
      const theirs = new Map<string, number>();
      for (const [a, b, value] of entries) {
        expect(ours.get(a, b)).toBe(theirs.get(`${a} ${b}`) ?? absent);
        if (theirs.has(`${a} ${b}`)) continue;
        ours.set(a, b, value);
        theirs.set(`${a} ${b}`, value);
      }
      for (const [key, value] of theirs)
        expect(ours.get(...(key.split(" ").map(Number) as [number, number]))).toBe(value);
    }),
  );
});
