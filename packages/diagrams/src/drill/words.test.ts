import { expect, test } from "vitest";
import { keyIn } from "./words.ts";

test.each([
  ["es", "number", "1041.125", "1041,125"],
  ["es-MX", "number", "41.25", "41.25"],
  ["en", "number", "-0.5", "-0.5"],
  ["de", "number", "1.5e-30", "1.5e-30"],
  ["de", "numbers", "1.5, 2", "1.5, 2"],
  ["de", "word", "1.10", "1.10"],
])("in %s, the key of the %s %s is %s", (lang, kind, only, shown) => {
  const variant = { fields: [{ kind, name: "only" }], key: { only } };
  expect(keyIn({ lang, dir: "ltr", areas: {} }, variant)).toEqual({ only: shown });
});

test.each([
  ["en", "83", "83.0"],
  ["de", "83", "83,0"],
  ["en", "83.25", "83.25"],
])("in %s, the key %s with one decimal is %s", (lang, only, shown) => {
  const variant = { fields: [{ kind: "number", name: "only", decimals: 1 }], key: { only } };
  expect(keyIn({ lang, dir: "ltr", areas: {} }, variant)).toEqual({ only: shown });
});
