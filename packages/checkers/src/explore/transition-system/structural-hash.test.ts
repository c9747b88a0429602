import { deep } from "@lightcone/config/covered";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { keyOf } from "../fixtures/naive-search.ts";
import { StructuralHash } from "./structural-hash.ts";

const plain = fc
  .jsonValue({ noUnicodeString: false } as never)
  .filter((value) => !JSON.stringify(value).includes("__proto__"));

const numRuns = deep(300, 3_000);

const identity = (hash: StructuralHash, value: unknown): string => {
  if (!hash.take(value)) throw new Error(`The hash refuses ${JSON.stringify(value)}`);
  return `${hash.low} ${hash.high}`;
};

describe("E3 the identity of plain data", () => {
  it("is equal for equal values regardless of key order, and different otherwise", () => {
    const hash = new StructuralHash();
    fc.assert(
      fc.property(plain, plain, (a, b) => {
        expect(identity(hash, a)).toBe(identity(new StructuralHash(), JSON.parse(keyOf(a))));
        expect(identity(hash, a) === identity(hash, b)).toBe(keyOf(a) === keyOf(b));
      }),
      { numRuns },
    );
  });

  it("does not depend on the value that others are compared with", () => {
    const hash = new StructuralHash();
    fc.assert(
      fc.property(fc.dictionary(fc.constantFrom("a", "b", "c", "d"), plain), plain, (value, part) => {
        const alone = identity(new StructuralHash(), { ...value, a: part });
        hash.compareWith(value);
        expect(identity(hash, { ...value, a: part })).toBe(alone);
        hash.compareWith(part);
        expect(identity(hash, { ...value, a: part })).toBe(alone);
      }),
      { numRuns },
    );
  });

  it("does not depend on remembered lists, whatever is inserted, removed or replaced", () => {
    const hash = new StructuralHash();
    const list = fc.array(fc.constantFrom<unknown>(0, 1, "a", "b", null, [1], { a: 1 }), { maxLength: 6 });
    fc.assert(
      fc.property(list, list, (before, after) => {
        for (const [one, other] of [
          [before, after],
          [{ list: before }, { list: after }],
        ]) {
          hash.compareWith(one);
          expect(identity(hash, other)).toBe(identity(new StructuralHash(), other));
        }
        hash.compareWith(before);
        expect(hash.take([...before, undefined])).toBe(false);
      }),
      { numRuns },
    );
  });

  it("distinguishes similar values: small numbers, short strings, different positions", () => {
    const hash = new StructuralHash();
    const values: unknown[] = [
      null,
      true,
      false,
      "",
      [],
      {},
      [[]],
      [{}],
      { a: [] },
      { a: {} },
      "0",
      "null",
      [null],
    ];
    const most = deep(20, 50);
    for (let a = -most; a < most; a++)
      for (let b = -most; b < most; b++)
        values.push(
          [a, b],
          { a, b },
          { a: b, b: a, c: 0 },
          `${a} ${b}`,
          { [a]: b, x: 1 },
          a + b / 128 + 1e-3,
          [[a], b],
        );
    const identities = new Set(values.map((value) => identity(hash, value)));
    expect(identities.size).toBe(new Set(values.map(keyOf)).size);
  });

  it.each([
    new Set(),
    new Map(),
    undefined,
    NaN,
    Infinity,
    () => 1,
    Symbol("s"),
    1n,
    [undefined],
    { a: new Set() },
    new (class A {})(),
  ])("refuses %s", (value) => {
    expect(new StructuralHash().take(value)).toBe(false);
  });
});
