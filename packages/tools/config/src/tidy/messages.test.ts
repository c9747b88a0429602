import { expect, test } from "vitest";
import { messageProblems } from "./messages.ts";

const area = {
  path: "packages/base/src/messages/a.ts",
  text: 'export const aMessages = {\n    yes: "Y",\n    no: "N",',
};

test("an area must be in the catalog", () => {
  expect(messageProblems([area])).toEqual([expect.stringContaining("not in the catalog")]);
});

test("tests and unrelated code do not count as uses of a message", () => {
  const files = [
    area,
    { path: "packages/mdx/src/translations/catalog.ts", text: "[aMessages]" },
    { path: "one/a.ts", text: 'translator(aMessages)("yes")' },
    { path: "one/a.test.ts", text: '"no"' },
    { path: "other/b.ts", text: '"no"' },
  ];
  expect(messageProblems(files)).toEqual([expect.stringContaining('"no"')]);
});
