import { expect, test } from "vitest";
import { syntaxProblem } from "./json.ts";

test.each([
  ["", "1:1", "expected a value"],
  ['{"a": [1, 2]', "1:13", "expected `}`"],
  ["[1", "1:3", "expected `]`"],
  ['{"a": 1,}', "1:9", "expected a key in double quotes"],
  ["[1,, 2]", "1:4", "expected a value"],
  ['{"a" 1}', "1:6", "expected a colon"],
  ['{\r\n  "a": 1\r\n  "b": 2\r\n}', "3:3", "expected a comma"],
  ["{}}", "1:3", "expected the end of the file"],
  ["[1] // one", "1:5", "comments are not allowed"],
  ["[True]", "1:2", "unexpected word or character"],
  ["[\u00A01]", "1:2", "unexpected word or character"],
  ["[1.]", "1:2", "incomplete number"],
  ['["a\n]', "1:2", "this text has no closing quote on its line"],
  ['["a\tb"]', "1:2", "this text has a tab or another control character"],
  ['["a\\qb"]', "1:2", "this text has a backslash that is not doubled"],
  ['["C:\\users"]', "1:2", "this text has `\\u` without four hexadecimal digits"],
])("gives the place and the parser's error in words for %j", (text, place, message) => {
  const problem = syntaxProblem(text, "a.json");
  expect(`${problem.line}:${problem.column}`).toBe(place);
  expect(problem.message).toBe(`this is not JSON: ${message}`);
});

test("reports a text that is nested too deeply for the parser", () => {
  const brackets = "[".repeat(100_000);
  expect(syntaxProblem(brackets, "a.json").message).toContain("this is not JSON");
  expect(syntaxProblem(`[x, ${brackets}`, "a.json").message).toContain("unexpected word");
});
