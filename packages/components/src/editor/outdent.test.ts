import { expect, test } from "vitest";
import { planLineBreak, spacesReplacedBy } from "./outdent.ts";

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

test.each([
  [")", "  show(\n    [a],\n    ", 2],
  ["]", "show([\n  f(a[0]),\n  ", 2],
  [")", "if (a) {\n  ", 0],
])("%s moves left only to a bracket of its own kind: %j", (data, text, spaces) =>
  expect(spacesReplacedBy({ inputType: "insertText", data }, text, text.length)).toBe(spaces),
);

test.each([
  ["  a;|", "  a;\n  |"],
  ["  if (a) {|", "  if (a) {\n    |"],
  ["show( |", "show( \n  |"],
  ["  a = [|];", "  a = [\n    |\n  ];"],
  ["show({|);", "show({\n  |);"],
  ["if (a) {\n|", "if (a) {\n\n|"],
  ["a; // {|", "a; // {\n|"],
  ["show(`{|", "show(`{\n|"],
  ['show("a"|', 'show("a"\n|'],
])("Enter at the bar of %j", (text, expected) => {
  const [before, after] = text.split("|");
  expect(before + planLineBreak(before, after).join("|") + after).toBe(expected);
});
