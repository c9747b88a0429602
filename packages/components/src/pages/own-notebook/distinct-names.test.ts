import { createNotebook } from "@lightcone/cells";
import { expect, test } from "vitest";
import { withDistinctNames } from "./distinct-names.ts";

const lesson = [
  { id: "one", source: "const pay = () => 1;", scene: "first" },
  { id: "first", source: "const orders = { pay };" },
  { id: "two", source: "const pay = () => pay();", scene: "second" },
  { id: "second", source: "const orders = { pay };" },
];

test("a notebook numbers the versions of a function, and leaves the names that scenes keep", () => {
  const blocks = withDistinctNames(
    lesson.map(({ id, source }) => ({ kind: "code", id, source })),
    lesson,
  );
  expect(blocks.map(({ source }) => source)).toEqual([
    lesson[0].source,
    lesson[1].source,
    "const pay2 = () => pay2();",
    "const orders = { pay: pay2 };",
  ]);
  expect(createNotebook(blocks).problems).toEqual([]);
});
