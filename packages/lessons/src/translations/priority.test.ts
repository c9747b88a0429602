import { expect, test } from "vitest";
import { catalog } from "./catalog.ts";
import { keysByPriority } from "./priority.ts";

test("the order has every message once", () => {
  const all = catalog.flatMap(({ name, english }) => Object.keys(english).map((key) => `${name}.${key}`));
  expect(keysByPriority.toSorted(), "A new area belongs in `areaOrder`").toEqual(all.toSorted());
});

test.each([
  ["a usual step", ["event", "twoDeeds", "deedGot", "deedSent", "messageTo", "quoted"]],
  ["a lost message", ["wasLost", "messageBetween", "quoted"]],
  ["an open game", ["movesLeft", "stillOpen"]],
])("the first 150 messages have all fragments of the caption of %s", (_, keys) => {
  expect(keysByPriority.slice(0, 150)).toEqual(expect.arrayContaining(keys.map((key) => `scene.${key}`)));
});
