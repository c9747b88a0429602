import { expect, test } from "vitest";
import { anchorsIn, linkProblems, sourcePathProblems } from "./links.ts";

const page = (text: string, path = "docs/a.md", shipped: string[] = []) => [
  { path: "package.json", text: JSON.stringify({ files: shipped }) },
  { path: "packages/x/README.md", text: "" },
  { path, text },
  { path: "docs/b.md", text: "# The `course` command\n\n## What, why?\n\n## What, why?\n" },
  { path: "packages/x/src/index.ts", text: "" },
];

test("accepts links to files, folders, headings and other sites", () => {
  const text = [
    "[page](b.md) [heading](b.md#what-why) [own](#here) [folder](../packages/x/) [folder](../packages/x/src)",
    "[site](https://example.org/none) [root](..)\n\n# Here",
  ].join(" ");
  expect(linkProblems(page(text))).toEqual([]);
});

test("ignores links in code", () => {
  expect(linkProblems(page("`[TCP](/lessons/tcp/)`\n\n```md\n[no](no.md)\n```\n"))).toEqual([]);
});

test("a block may contain a block with a shorter fence", () => {
  const text = "````md\n```sh\n# no heading\n[no](no.md)\n```\n````\n\n`[no](no.md)`\n";
  expect(linkProblems(page(text))).toEqual([]);
  expect([...anchorsIn(text)]).toEqual([]);
});

test("accepts an address of the site in a lab, but not in a guide", () => {
  expect(linkProblems(page("[TCP](/lessons/tcp/)", "content/labs/a/lab.md"))).toEqual([]);
  expect(linkProblems(page("[TCP](/lessons/tcp/)"))).toHaveLength(1);
});

test("reports a link to a missing file or heading", () => {
  expect(linkProblems(page("[a](c.md) ![a picture](lesson.png) [b](b.md#why) [c](#there)"))).toEqual([
    'docs/a.md: the link "c.md" names a file that does not exist',
    'docs/a.md: the link "lesson.png" names a file that does not exist',
    'docs/a.md: the link "b.md#why" names a heading that does not exist',
    'docs/a.md: the link "#there" names a heading that does not exist',
  ]);
});

test("checks the definitions of links, but not footnotes", () => {
  expect(linkProblems(page("[a]: b.md\n[b]: c.md\n[^1]: A note."))).toEqual([
    'docs/a.md: the link "c.md" names a file that does not exist',
  ]);
});

test("a page of the package links only to files of the package", () => {
  const path = "docs/a.md";
  const text = "[a](b.md) [b](../packages/x/README.md) [c](../package.json) [d](../packages/x/src/index.ts)";
  expect(linkProblems(page(text, path, ["docs", "packages/*/README.md"]))).toEqual([
    `${path}: the link "../packages/x/src/index.ts" leaves the package; link to a guide, or name the path in backticks`,
  ]);
});

test("the README is in the package although the manifest does not list it", () => {
  expect(linkProblems(page("[b](docs/b.md)", "README.md"))).toHaveLength(1);
});

test("reports a path in backticks that the repository lacks", () => {
  const text =
    "`packages/x/` `packages/NAME/src/*.ts` `apps/site/out` `lessons/own.mdx` `packages/x/src/index`";
  expect(sourcePathProblems(page(text, "docs/a.md", ["docs"]))).toEqual([
    "docs/a.md: the path `packages/x/src/index` does not exist",
  ]);
});

test("computes the same anchors as GitHub", () => {
  const anchors = ["the-course-command", "what-why", "what-why-1"];
  expect([...anchorsIn("# The `course` command\n\n## What, why?\n\n## What, why?\n")]).toEqual(anchors);
});
