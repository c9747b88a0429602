import { deep } from "@lightcone/config/covered";
import fc from "fast-check";
import { expect, it } from "vitest";
import { absent } from "../../table/pair-table.ts";
import { Edits } from "./edits.ts";

const list = fc.array(fc.constantFrom<unknown>(0, -0, 1, "1", null, [1]), { maxLength: 3 });

it("equal edits of a list give equal lists", () => {
  const edits = new Edits();
  fc.assert(
    fc.property(list, fc.array(list, { minLength: 50 }), (before, afters) => {
      const results = new Map<number, unknown[]>();
      for (const after of afters) {
        const edit = edits.between(before, after);
        if (edit === absent) continue;
        expect(after).toEqual(results.get(edit) ?? after);
        results.set(edit, after);
      }
    }),
    { numRuns: deep(200, 3_000) },
  );
});

it("an edit inserts, replaces or removes one element", () => {
  const edits = new Edits();
  const isEdit = (after: readonly unknown[]) => edits.between([1, 2], after) !== absent;
  expect([[1, 2], [0, 1, 2], [1, 2, 3], [1, "a"], [1], [2]].every(isEdit)).toBe(true);
  expect([[], [2, 1], [3], [0, 1, 3], [1, [2]]].some(isEdit)).toBe(false);
});
