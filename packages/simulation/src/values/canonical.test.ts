import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { canonicalText, Digest, freezeValue } from "./canonical.ts";

const plain = fc.letrec<{ value: unknown }>((tie) => ({
  value: fc.oneof(
    { depthSize: "small" },
    fc.string(),
    fc.integer(),
    fc.double({ noNaN: true, noDefaultInfinity: true }),
    fc.boolean(),
    fc.constant(null),
    fc.array(tie("value"), { maxLength: 4 }),
    fc.dictionary(fc.string(), tie("value"), { maxKeys: 4, noNullPrototype: true }),
  ),
})).value;

/** The same value with the keys of its records in the opposite order. */
const reordered = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(reordered);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .reverse()
      .map(([key, part]) => [key, reordered(part)]),
  );
};

describe("canonicalText", () => {
  it("is the same for values that differ only in the order of keys", async () => {
    await fc.assert(
      fc.property(plain, (value) => {
        expect(canonicalText(reordered(value))).toBe(canonicalText(value));
      }),
    );
  });

  it("is complete: it reads back as the same value", async () => {
    const withoutNegativeZero = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
    await fc.assert(
      fc.property(plain, (value) => {
        expect(JSON.parse(canonicalText(value))).toEqual(withoutNegativeZero(value));
      }),
    );
  });
});

describe("freezeValue", () => {
  it("checks and freezes the new parts of a value that shares others with an earlier one", () => {
    const earlier = { log: [{ term: 1 }], votes: ["A"] };
    freezeValue(earlier, () => "state");
    const state = { ...earlier, log: [...earlier.log, { term: 2 }] };
    freezeValue(state, () => "state", earlier);
    expect([state, state.log, ...state.log, state.votes].every(Object.isFrozen)).toBe(true);
    const wrong = { ...state, log: [...state.log, { term: NaN }] };
    expect(() => freezeValue(wrong, () => "state", state)).toThrowError("state.log[2].term is NaN");
  });

  it("accepts plain data and freezes it at every depth", () => {
    const state = { log: [{ term: 1 }], leader: null };
    freezeValue(state, () => "state");
    expect([state, state.log, state.log[0]].every(Object.isFrozen)).toBe(true);
  });

  it("checks values that other code has frozen", () => {
    const frozen = Object.freeze({ votes: Object.freeze(new Set()) });
    expect(() => freezeValue(frozen, () => "state")).toThrowError("state.votes is a Set: ");
  });

  it("refuses a value that contains itself", () => {
    const list: unknown[] = [];
    list.push({ list });
    expect(() => freezeValue(list, () => "state")).toThrowError(/^state\[0\]\.list.* contains itself/);
  });

  class Vote {}
  it.each([
    ["a Set", { votes: new Set() }, "state.votes is a Set: "],
    ["a Map in a list", { log: [{}, new Map()] }, "state.log[1] is a Map: "],
    ["an instance of a class", { vote: new Vote() }, "state.vote is a Vote: "],
    ["a function", { then: () => 1 }, "state.then is a function: "],
    ["undefined", { leader: undefined }, "state.leader is undefined: "],
    ["NaN", { term: NaN }, "state.term is NaN: "],
    ["an infinite number", { term: Infinity }, "state.term is Infinity: "],
    ["a bigint", { term: 1n }, "state.term is a bigint: "],
    ["a date", { at: new Date(0) }, "state.at is a Date: "],
  ])("refuses %s and says where it is", (_, state, beginning) => {
    expect(() => freezeValue(state, () => "state")).toThrowError(beginning);
  });
});

describe("Digest", () => {
  const digestOf = (...values: number[]) => {
    const digest = new Digest();
    for (const value of values) digest.add(value);
    return digest.toString();
  };

  it("depends on order and on all 53 bits", () => {
    expect(digestOf(1, 2)).not.toBe(digestOf(2, 1));
    expect(digestOf(2 ** 40)).not.toBe(digestOf(2 ** 41));
    expect(digestOf(-1)).not.toBe(digestOf(1));
    expect(digestOf(1)).toMatch(/^[0-9a-f]{16}$/);
  });

  it("does not collide on 100,000 pairs of small numbers", () => {
    const seen = new Set<string>();
    for (let a = 0; a < 400; a++) for (let b = 0; b < 250; b++) seen.add(digestOf(a, b));
    expect(seen.size).toBe(100_000);
  });
});
