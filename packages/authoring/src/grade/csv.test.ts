import { describe, expect, test } from "vitest";
import { csvOf } from "./csv.ts";

test("cells with commas, quotes and line breaks stay one cell", () => {
  expect(
    csvOf([
      ["a", "b"],
      ['Ångström, "Zoë"', "one\r\ntwo"],
    ]),
  ).toBe('a,b\r\n"Ångström, ""Zoë""",one two\r\n');
});

describe("a spreadsheet takes no cell for a formula:", () => {
  test.each([
    ["=1+1", "'=1+1"],
    ["+1", "'+1"],
    ["-1", "'-1"],
    ["@SUM(A1)", "'@SUM(A1)"],
    ["\t=1+1", "'=1+1"],
    ["＝1+1", "'＝1+1"],
    ["Ada;=1+1", `"Ada;'=1+1"`],
    ['Ada;"=1+1', `"Ada;'""=1+1"`],
    ['=HYPERLINK("x","y")', `"'=HYPERLINK(""x"",""y"")"`],
    ["Ada-Lovelace @ home", "Ada-Lovelace @ home"],
  ])("%j", (text, cell) => {
    expect(csvOf([[text]])).toBe(`${cell}\r\n`);
  });
});
