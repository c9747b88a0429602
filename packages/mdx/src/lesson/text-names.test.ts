import { expect, test } from "vitest";
import { textElements } from "../text/element-names.ts";
import { unknownNames } from "./text-names.ts";
import { parseTree } from "../text/tree.ts";

const problemsOf = (text: string) =>
  unknownNames(parseTree(text, "lesson.mdx").tree, textElements, "lesson.mdx").map(
    ({ line, column, message }) => `${line}:${column} ${message}`,
  );

test("text that MDX reads as code is reported before a page fails because of it", () => {
  expect(problemsOf("The set {a, b}\nhas <Two>elements</Two>.")).toEqual([
    "2:5 there is no element `Two`",
    "1:9 MDX reads text in braces as code, and `a` is not defined",
  ]);
  expect(problemsOf('import x from "x"')).toEqual([
    "1:1 the text of a lesson can import only components from files of the course",
  ]);
});

test("code that the page can evaluate is accepted", () => {
  const code = [
    "export const total = [1, 2].reduce((sum, each) => sum + each, 0);",
    "",
    "{/* a comment */}",
    "",
    "It is {total}, {Math.max(1, 2)} or {[{ n: 1 }].map(({ n }) => n)}.",
    "",
    '<svg style={{ width: "1rem" }}><Figure caption="A" /></svg>',
    "",
    '<Slider name="x" label="X" min={low} max={2} value={1} />', // another check reports `low`
  ];
  expect(problemsOf(code.join("\n"))).toEqual([]);
});
