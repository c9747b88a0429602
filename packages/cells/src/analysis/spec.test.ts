import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

const spec = readFileSync(new URL("../../SPEC.md", import.meta.url), "utf8");

test("every rule of the specification has a test, and the tests name no other rule", () => {
  const ids = (text: string) =>
    [...new Set(text.match(/\b(DECL|REF|IMP|LAST|RULE|NB|MOD|IN|EX)-\d+/g))].sort();
  const tests = [
    "parse-cell",
    "references",
    "notebook",
    "definitions",
    "modules",
    "inputs",
    "exercises/environment",
  ].map((name) => readFileSync(new URL(`./${name}.test.ts`, import.meta.url), "utf8"));
  expect(ids(tests.join("\n"))).toEqual(ids(spec));
});
