import { expect, test } from "vitest";
import { findCaretColumn } from "./caret.ts";

test.each([
  ["a known column", 7, 7],
  ["a link that names only the line", 1, 3],
  ["a line that has become shorter", 40, 8],
])("the caret is in the code of its line for %s", (_, column, expected) =>
  expect(findCaretColumn("  foo(;", column)).toBe(expected),
);
