import { expect, test } from "vitest";
import { cutText } from "./cut-text.ts";

test("an ellipsis replaces the end of a text", () => {
  expect(cutText("promised: 2.75", 12)).toBe("promised: 2.…");
});

test("a number keeps its exponent, or is left out", () => {
  const text = "a: 2.9103e+22, b: 1";
  expect([3, 7, 8, 10, 12, 13, 14].map((length) => cutText(text, length))).toEqual([
    "a: …",
    "a: …",
    "a: 2…e+22",
    "a: 2.9…e+22",
    "a: 2.910…e+22",
    "a: 2.9103e+22…",
    "a: 2.9103e+22,…",
  ]);
  expect(cutText(String(1 / 3e9), 9)).toBe("3.333…e-10");
  expect(cutText("3.333…e-10", 7)).toBe("3.3…e-10");
});
