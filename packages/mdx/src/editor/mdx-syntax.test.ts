import remarkMdx from "remark-mdx";
import remarkParse from "remark-parse";
import { unified } from "unified";
import { expect, test } from "vitest";
import lessonSyntax from "./mdx-syntax.ts";

test("the parser of the language server reads front matter, formulas and tables", () => {
  const parser = unified()
    .use(remarkParse)
    .use(remarkMdx)
    .use([[lessonSyntax]])
    .freeze();
  const { children } = parser.parse("---\ntitle: a<b\n---\n\n$$\n\\frac{1}{\\Delta}\n$$\n\n| a |\n| - |\n");
  expect(children.map(({ type }) => type)).toEqual(["yaml", "math", "table"]);
});
