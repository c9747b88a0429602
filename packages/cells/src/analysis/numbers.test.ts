import { expect, test } from "vitest";
import { listNumbers } from "./numbers.ts";

test("the numbers of an answer include the value of a product", () =>
  expect(listNumbers("const most = 1_000; setTimeout(forget, 5 * 60 * 1000);")).toEqual(
    expect.arrayContaining([1_000, 300_000]),
  ));

test("a comment has no numbers, so it cannot change a verdict", () =>
  expect(listNumbers("// 250 attempts\nconst attempts = 3;")).toEqual([3]));
