import { expect, test } from "vitest";
import { syntaxProblem } from "./json.ts";

test.each([
  ['{"a": [1, 2]', "1:1", "this `{` is never closed"],
  ['{"a": 1,}', "1:8", "there is a comma after the last value"],
  ["[1,, 2]", "1:4", "there is no value before this comma"],
  ['["a": 1]', "1:5", "a key cannot be in a list"],
  ['{"a" 1}', "1:6", 'there is no colon after "a"'],
  ['{"a": }', "1:2", '"a" has no value'],
  ["{: 1}", "1:2", "a key is missing"],
  ['{"a":: 1}', "1:6", "a value is missing"],
  ['{"a": ""{text}""}', "1:8", "this quote ends the text, but more text follows"],
  ['{"a": "x " y "", "b": 1}', "1:10", "this quote ends the text, but more text follows"],
  ['["x "y" z"]', "1:5", "this quote ends the text, but more text follows"],
  ['{"a": "x""b": 1}', "1:10", "a comma is missing"],
  ['["a" "b"]', "1:5", "a comma is missing"],
  ["[True]", "1:2", "`True` is not a value of JSON"],
  ["[3px]", "1:2", "`3px` is not a value of JSON"],
  ["[true\u00A0]", "1:6", "the character U+00A0 only looks like a space"],
  ['["a\tb"]', "1:4", "there is a tab inside a text"],
  ['["a\u001Bb"]', "1:4", "there is the control character U+001B inside a text"],
  ['["a\\qb]', "1:4", "a backslash in JSON needs another one"],
])("explains %j", (text, place, message) => {
  const problem = syntaxProblem(text, "a.json");
  expect(`${problem.line}:${problem.column}`).toBe(place);
  expect(problem.message).toBe(`this is not JSON: ${message}`);
});

test("reports a text that is nested too deeply for the parser", () => {
  const brackets = "[".repeat(100_000);
  expect(syntaxProblem(brackets, "a.json").message).toContain("this is not JSON");
  expect(syntaxProblem(`[x, ${brackets}`, "a.json").message).toContain("`x` is not a value of JSON");
});
