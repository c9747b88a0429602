import { expect, test } from "vitest";
import { spacesReplacedBy } from "./outdent.ts";

const brace = { inputType: "insertText", data: "}" } as InputEvent;

test.each([
  ["an inner block", "if (a) {\n  if (b) {\n    ", 2],
  ["an outer block", "if (a) {\n  if (b) {}\n    ", 4],
  ["braces in a string and a comment", 'if (a) {\n  show("{"); // {\n  ', 2],
  ["a regular expression with slashes", "if (a) {\n  if (/^http:\\/\\//.test(url)) {\n    ", 2],
  ["a regular expression with a brace", "if (a) {\n  text.split(/[{]/);\n  ", 2],
  ["an open template", "if (a) {\n  show(`\n  ", 0],
  ["an open comment", "if (a) {\n  /*\n  ", 0],
  ["code on the same line", "if (a) {\n  b; ", 0],
  ["no open brace", "a;\n  ", 0],
])("a closing brace replaces the right number of spaces after %s", (_, text, spaces) =>
  expect(spacesReplacedBy(brace, text, text.length)).toBe(spaces),
);
