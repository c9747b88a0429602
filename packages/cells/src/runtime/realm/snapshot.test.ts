import { expect, test } from "vitest";
import { takeSnapshot } from "./snapshot.ts";

const symbol = Symbol("key");
const sample = () =>
  Object.defineProperties(
    { first: 1, nothing: undefined, [symbol]: NaN },
    { computed: { get: Math.random, configurable: true }, fixed: { value: 0, configurable: true } },
  );

const changes = {
  "a new key": (object) => (object.added = 1),
  "a new index, which comes first": (object) => (object[0] = 1),
  "a new symbol": (object) => (object[Symbol("other")] = 1),
  "a removed key": (object) => delete object.first,
  "a removed key and a new one": (object) => delete object.first && (object.added = 1),
  "a changed value": (object) => (object[symbol] = 2),
  "a negative zero": (object) => Object.defineProperty(object, "fixed", { value: -0 }),
  "a getter instead of a value": (object) => Object.defineProperty(object, "nothing", { get: undefined }),
  "a value instead of a getter": (object) => Object.defineProperty(object, "computed", { value: undefined }),
  "a changed attribute": (object) => Object.defineProperty(object, "first", { enumerable: false }),
  "another prototype": (object) => Object.setPrototypeOf(object, null),
};

test.each(Object.entries(changes))("restoring undoes %s, again and again", (_, change) => {
  const object = sample();
  const restore = takeSnapshot([object]);
  for (let round = 0; round < 2; round += 1) {
    change(object);
    restore();
    expect(Object.getOwnPropertyDescriptors(object)).toStrictEqual(
      Object.getOwnPropertyDescriptors(sample()),
    );
    expect(Object.getPrototypeOf(object)).toBe(Object.prototype);
  }
});

test.each(["value", "writable", "get", "set"])("restoring calls no getter `%s` of every object", (field) => {
  const object = sample();
  const restore = takeSnapshot([object, Object.prototype]);
  let calls = 0;
  object.first = 2;
  Object.defineProperty(Object.prototype, field, { __proto__: null, get: () => ++calls, configurable: true });
  restore();
  expect({ calls, first: object.first, isLeft: field in {} }).toEqual({ calls: 0, first: 1, isLeft: false });
});

test.each<[string, (object: object) => unknown, boolean]>([
  ["a new property", (object) => Object.assign(object, { left: 1 }), true],
  [
    "a property that cannot be deleted",
    (object) => Object.defineProperty(object, "left", { value: 1 }),
    false,
  ],
  ["a fixed property", (object) => Object.defineProperty(object, "first", { configurable: false }), false],
  ["a ban on new properties", Object.preventExtensions, false],
])("restoring says whether it has undone %s", (_, change, isComplete) => {
  const object = sample();
  const restore = takeSnapshot([object, {}]);
  change(object);
  expect(restore()).toBe(isComplete);
});
