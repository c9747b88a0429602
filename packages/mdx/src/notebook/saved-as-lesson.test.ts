import { expect, test } from "vitest";
import { parseText } from "./parse-text.ts";

test.each([
  ["the title of a link", '\\(\\alpha [a](/b "\\) {1 + 1} ")'],
  ["a title after escaped words", '\\(one\\) \\(two\\) \\(\\alpha [a](/b "\\) {1 + 1} ")'],
  ["a listing", "\\[\n~~~\n\\]\n{1 + 1}\n~~~"],
  ["a formula", "\\[\n% $\n\\]\n{1 + 1} x$"],
])("braces in %s are refused if a lesson would read them as code", (_, text) => {
  expect(parseText(text, "notebook")).toMatchObject({
    problems: [{ message: expect.stringContaining("code in braces") }],
  });
});

test("escaped brackets are valid", () => {
  expect(parseText("So \\(n + 1\\) and \\[1\\].", "notebook").ok).toBe(true);
});
