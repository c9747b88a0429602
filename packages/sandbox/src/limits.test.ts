import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { limits, sizeOf } from "./limits.ts";

const nested = (levels: number): unknown => (levels === 0 ? null : [nested(levels - 1)]);

const cyclic: unknown[] = [];
cyclic.push(cyclic);

describe("MSG-1 the size of plain data", () => {
  test.each([
    ["null", null, 8],
    ["a number", 3, 8],
    ["a string and its characters", "abc", 11],
    ["an array and its elements", [1, 2], 24],
    ["an object and its keys", { id: "a" }, 8 + 2 + 9],
  ])("%s", (_, value, size) => expect(sizeOf(value)).toBe(size));

  test("any JSON value has a size, and a copy has the same size", async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ maxDepth: 8 }), (value) => {
        expect(sizeOf(value)).toBeLessThan(Infinity);
        expect(sizeOf(structuredClone(value))).toBe(sizeOf(value));
      }),
    );
  });

  test("a string may be as large as the limit, but not larger", () => {
    expect(sizeOf("x".repeat(limits.size - 8))).toBe(limits.size);
    expect(sizeOf("x".repeat(limits.size - 7))).toBe(Infinity);
  });

  test("data may be as deep as the limit, but not deeper", () => {
    expect(sizeOf(nested(limits.depth))).toBeLessThan(Infinity);
    expect(sizeOf(nested(limits.depth + 1))).toBe(Infinity);
  });

  test.each([
    ["undefined", undefined],
    ["NaN", NaN],
    ["an infinite number", -Infinity],
    ["a bigint", 1n],
    ["a function", () => 1],
    ["a symbol", Symbol("s")],
    ["a date", new Date(0)],
    ["a map", new Map()],
    ["bytes", new Uint8Array(8)],
    ["an instance of a class", new (class Point {})()],
    ["a hole in an array", Array(1)],
    ["a sparse array with four billion elements", Array(2 ** 32 - 1)],
    ["a cycle", cyclic],
  ])("%s has no size, alone or inside other data", (_, value) => {
    expect(sizeOf(value)).toBe(Infinity);
    expect(sizeOf({ inside: [value] })).toBe(Infinity);
  });

  test("shared parts count each time, so a small object cannot expand into a huge message", () => {
    let value: unknown = 0;
    for (let doubling = 0; doubling < 40; doubling += 1) value = [value, value];
    expect(sizeOf(value)).toBe(Infinity);
  });
});
