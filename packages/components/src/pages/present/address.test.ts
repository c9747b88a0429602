import { expect, test } from "vitest";
import { addressOf, slideAt } from "./address.ts";

const ids = ["title", "任期.2", "1"];

test.each([0, 1, 2])("an address leads back to slide %i and its part", (index) => {
  for (const part of [0, 11]) expect(slideAt(addressOf(ids[index]!, part), ids)).toEqual({ index, part });
});

test("a number names a slide too, and a malformed part is the first", () => {
  expect(slideAt("#slide=2/-1", ids)).toEqual({ index: 1, part: 0 });
});

test.each(["", "0", "4", "1.5", "%E0%A4%A", "length"])("“%s” names no slide", (name) => {
  expect(slideAt(`#slide=${name}`, ids)).toBeNull();
});
