import { deep } from "@lightcone/config/covered";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import * as own from "./index.ts";

/** The largest allowed difference from this engine's results, in units in the last place. */
const bound = 3;

const view = new DataView(new ArrayBuffer(8));

/** The number of doubles between zero and x, so that the ranks of neighbors differ by 1. */
function rank(x: number): bigint {
  view.setFloat64(0, x);
  const bits = view.getBigInt64(0);
  return bits < 0n ? -(bits & 0x7fffffffffffffffn) : bits;
}

/** The number of doubles between two results; Infinity if only one of them is NaN. */
function distance(a: number, b: number): number {
  if (Number.isNaN(a) || Number.isNaN(b)) return Number.isNaN(a) && Number.isNaN(b) ? 0 : Infinity;
  return Math.abs(Number(rank(a) - rank(b)));
}

/** Numbers near zero and one, of ordinary size, at the edges of each function, and of any magnitude. */
const anyNumber = fc.oneof(
  fc.double({ min: -1, max: 1 }),
  fc.double({ min: 0.9, max: 1.1 }),
  fc.double({ min: -10, max: 10 }),
  fc.double({ min: -750, max: 750 }),
  fc.integer({ min: -100, max: 100 }).map((n) => n / 8),
  fc.integer({ min: -1e6, max: 1e6 }).map((n) => (n * Math.PI) / 4),
  fc.integer({ min: -1070, max: 1020 }).chain((k) => fc.double({ min: 1, max: 2 }).map((m) => m * 2 ** k)),
  fc.double(),
);
const edges = [
  ...[0, 0.5, 1, 2, 3, 10, Math.PI, 709.78, 709.79, 710.4, 710.48, 745.13, 745.14, 1e22, 1e300, Infinity],
  ...[Number.MIN_VALUE, Number.MAX_VALUE, Number.EPSILON, 2.2250738585072014e-308, 2 ** 1023],
].flatMap((x) => [x, -x]);

const unary = [
  ...["acos", "acosh", "asin", "asinh", "atan", "atanh", "cbrt", "cos", "cosh", "exp", "expm1"],
  ...["log", "log10", "log1p", "log2", "sin", "sinh", "tan", "tanh"],
] as const;
const binary = ["atan2", "hypot", "pow"] as const;

const isZeroAlike = (a: number, b: number) => a !== 0 || b !== 0 || Object.is(a, b);
const numRuns = deep(300, 3_000);

/**
 * Checks that a result is close to this engine's and has the same sign. Builds the message only for a failure, because
 * there are many cases.
 */
function expectNear(result: number, theirs: number, call: () => string): void {
  if (distance(result, theirs) > bound) expect.fail(`${call()} is ${result}, not close to ${theirs}`);
  if (!isZeroAlike(result, theirs)) expect.fail(`${call()} has the wrong sign`);
}

describe("accuracy", () => {
  test("all functions are tested", () => {
    expect([...unary, ...binary].sort()).toEqual(Object.keys(own).sort());
  });

  const unaryCase = (name: (typeof unary)[number], x: number) =>
    expectNear(own[name](x), Math[name](x), () => `${name}(${x})`);

  test.each(unary)("%s is within the bound of this engine's", async (name) => {
    for (const x of [NaN, ...edges]) unaryCase(name, x);
    await fc.assert(
      fc.property(anyNumber, (x) => unaryCase(name, x)),
      { numRuns },
    );
  });

  const binaryCase = (name: (typeof binary)[number], x: number, y: number) =>
    expectNear(own[name](x, y), Math[name](x, y), () => `${name}(${x}, ${y})`);

  test.each(binary)("%s is within the bound of this engine's", async (name) => {
    for (const x of [NaN, ...edges]) for (const y of [NaN, ...edges]) binaryCase(name, x, y);
    await fc.assert(
      fc.property(anyNumber, anyNumber, (x, y) => binaryCase(name, x, y)),
      { numRuns },
    );
  });
});

describe("results that fit into a double are exact", () => {
  test("powers of integers", () => {
    for (let base = 1; base <= 100; base += 1)
      for (let n = 0; BigInt(base) ** BigInt(n) < 2n ** 53n && n < 60; n += 1)
        expect(own.pow(base, n), `${base}^${n}`).toBe(Number(BigInt(base) ** BigInt(n)));
  });

  test("powers of ten and two, and their logarithms", () => {
    for (let n = 0; n <= 22; n += 1) expect(own.log10(own.pow(10, n))).toBe(n);
    for (let n = -1074; n <= 1023; n += 1) expect(own.log2(own.pow(2, n))).toBe(n);
  });

  test("roots and triangles", () => {
    for (let n = -1000; n <= 1000; n += 1) expect(own.cbrt(n ** 3)).toBe(n);
    for (let n = 0; n <= 1000; n += 1) expect(own.pow(n * n, 0.5)).toBe(n);
    expect([own.hypot(3, 4), own.hypot(-5, 12), own.hypot(1, 2, 2), own.hypot(), own.hypot(-7)]).toEqual([
      5, 13, 3, 0, 7,
    ]);
    expect(own.hypot(3 * 2 ** 1000, 4 * 2 ** 1000)).toBe(5 * 2 ** 1000);
    expect([own.hypot(NaN, Infinity), own.hypot(NaN, 1)]).toEqual([Infinity, NaN]);
  });

  test("angles", () => {
    expect([own.atan(1), own.asin(1), own.acos(-1), own.atan2(0, -1)]).toEqual([
      Math.PI / 4,
      Math.PI / 2,
      Math.PI,
      Math.PI,
    ]);
    // The double closest to pi differs from pi by this much. 22 is close to a multiple of pi.
    expect(own.sin(Math.PI)).toBe(1.2246467991473532e-16);
    expect(own.sin(22)).toBe(-0.008851309290403876);
  });
});
