import { expect, test } from "vitest";
import { inLanguage } from "./language.ts";

test.each([
  ["de", "ltr"],
  ["ar", "rtl"],
  ["he-IL", "rtl"],
  ["az", "ltr"],
  ["az-Arab", "rtl"],
])("text in %s has the direction of its script, %s", (lang, dir) => {
  expect(inLanguage(lang)).toEqual({ lang, dir });
});
