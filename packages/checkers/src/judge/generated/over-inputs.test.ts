import { reportPrint } from "@lightcone/simulation/parts";
import { expect, test } from "vitest";
import { fails, judge, type Outcome, overInputs, type Picker } from "../index.ts";
import { judging, verbs } from "../judge.ts";

const findingOf = (check: () => Outcome) => judge({ check }).findings[0]!;

function lists(pick: Picker) {
  const numbers = pick.list(1, 50, () => pick.integer(0, 1_000_000));
  return { args: [numbers] as const, expected: Math.max(...numbers) };
}

test("a right function passes, even if it changes its arguments", () => {
  const largest = (numbers: number[]) => numbers.sort((a, b) => a - b).pop();
  const result = overInputs(largest, (pick) => {
    const { args } = lists(pick);
    return { args, check: (found) => args[0].includes(found!) || "It is not in the list." };
  });
  expect(findingOf(() => result)).toMatchObject({ passes: true, says: "For 200 generated inputs." });
});

test("a failure shows the smallest input", () => {
  const largest = (numbers: number[]) => numbers.sort().at(-1);
  expect(overInputs(largest, lists).says).toMatch(/^largest\(\[(2, 10|10, 2)\]\) returns 2 instead of 10\.$/);
});

test.each([0, 1, 1_000_000_000])("the edge value %i is tried", (edge) => {
  const isFine = (value: number) => value !== edge;
  const { says } = overInputs(isFine, (pick) => ({ args: [pick.integer(0, 1e9)], expected: true }));
  expect(says).toBe(`isFine(${edge}) returns false instead of true.`);
});

test("a shrunk input is one that the generator can make, and fails for the same reason", () => {
  const first = (order: string[]) => order[0];
  const result = overInputs(first, (pick) => ({
    args: [pick.shuffled(["A", "B", "C"])],
    check: (name) => name !== "C" || fails("C must wait.", { reason: "early" }),
  }));
  expect(result).toMatchObject({ reason: "early", says: 'first(["C", "A", "B"]) returns "C". C must wait.' });
});

test("an exception comes with its input, its stack and the prints of that call", () => {
  function largest(numbers: number[]) {
    reportPrint("log", () => numbers.join());
    if (numbers.length > 2) throw new RangeError("too long");
    return Math.max(...numbers);
  }
  expect(findingOf(() => overInputs(largest, lists))).toMatchObject({
    says: "largest([0, 0, 0]) throws RangeError: too long.",
    thrown: { stack: expect.stringContaining("largest") },
    prints: { lines: [{ text: "0,0,0" }] },
  });
});

test.each([
  [{ a: 1, b: 2 }, { b: 2, a: 1 }, true],
  [new Set([1, 2]), new Set([2, 1]), true],
  [new Map([[1, 2]]), new Map([[1, 3]]), false],
  [undefined, false, true],
  [NaN, null, false],
  ["1", 1, false],
  [1n, 1, false],
  [new Date(1), new Date(2), false],
  [new Date(1), new Date(1), true],
  [/a/, /b/, false],
])("the result %o for the expected %o passes: %s", (result, expected, passes) => {
  const answer = (): unknown => result;
  expect(findingOf(() => overInputs(answer, () => ({ args: [], expected }))).passes).toBe(passes);
});

test("arguments keep their classes", () => {
  const sum = (bytes: Uint8Array, date: Date) => bytes.length + date.getTime();
  const result = overInputs(sum, () => ({ args: [new Uint8Array(2), new Date(3)], expected: 5 }));
  expect(findingOf(() => result).passes).toBe(true);
});

test("only private seeds change the inputs", () => {
  function inputsWith(offset: number) {
    const seen: number[] = [];
    judging({ ...verbs, meter: { spend() {}, seedOffset: () => offset } }).overInputs(
      (value: number) => seen.push(value) > 0,
      (pick) => ({ args: [pick.integer(0, 99)], expected: true }),
    );
    return seen;
  }
  expect(inputsWith(0)).toEqual(inputsWith(0));
  expect(inputsWith(0)).not.toEqual(inputsWith(5_000));
});

test.each([
  [() => ({ args: [1] }), "return { args, expected }"],
  [() => ({ args: [1], check() {} }), "returned undefined"],
  [(pick: Picker) => pick.integer(2, 1), "the smaller first"],
  [(pick: Picker) => pick.oneOf([]), "empty list"],
])("a mistake in the generator is refused (%#)", (generate, words) => {
  expect(() => overInputs(Math.abs, generate as never)).toThrow(words);
});
