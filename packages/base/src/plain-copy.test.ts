import { expect, test } from "vitest";
import { plainCopy } from "./plain-copy.ts";

test("plain data is copied as JSON would keep it", () => {
  const data = { list: [1, "a", null, true, -0], gone: undefined, bare: Object.create(null) };
  const copy = plainCopy(data);
  expect(copy).toStrictEqual({ value: { list: [1, "a", null, true, 0], bare: {} } });
  expect(copy.value.list).not.toBe(data.list);
});

const cycle = [];
cycle.push(cycle);
const doubled = (depth) => (depth === 0 ? "a".repeat(1000) : Array(2).fill(doubled(depth - 1)));

test.each([
  ["contains a function at .a[1]", { a: [0, () => 1] }],
  ["contains a symbol at .type", { type: Symbol("element") }],
  ["contains NaN", NaN],
  ["contains undefined at [0]", Array(2 ** 31)],
  ["contains a Map at .votes", { votes: new Map() }],
  ["contains an object of a class", Object.create({ inherited: 1 })],
  ["contains the key __proto__", JSON.parse('{ "__proto__": { "isAdmin": true } }')],
  ["contains the key $$typeof at [0]", [{ $$typeof: 60103, type: "script", props: {} }]],
  ["contains the key dangerouslySetInnerHTML", { dangerouslySetInnerHTML: { __html: "<b>" } }],
  ["is nested more than 32 levels deep", cycle],
  ["is larger than 4 MB", doubled(30)],
  ["is larger than 4 MB", "a".repeat(4_000_000)],
  [
    "throws an error when it is read",
    Object.defineProperty({}, "a", { enumerable: true, get: () => cycle.a.b }),
  ],
])("data that %s is refused", (mistake, data) => {
  expect(plainCopy(data)).toEqual({ mistake });
});
