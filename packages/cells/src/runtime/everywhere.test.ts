import { expect, test } from "vitest";
import { knownResults } from "../../test/known-results.ts";

test("a cell computes the same bits as the kernel", () => {
  expect(knownResults.differencesFromKernel).toEqual(Array(3).fill('[{"kind":"value","text":"0"}]'));
});

test("errors have their position in the source", () => {
  expect(knownResults.places).toEqual([
    "runtime in a at 3:44: Error: 1",
    "runtime in a at 1:42: TypeError: Cannot read properties of null (reading 'length')",
    "runtime in a at 4:1: RangeError: in the library",
  ]);
});
