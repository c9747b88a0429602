import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { textElements } from "../text/element-names.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { code, problemsOf, ring, slider, text, valueOf } from "./fixtures/blocks.ts";
import {
  limits,
  readBlocks,
  readNotebook,
  repairText,
  textTree,
  writeBlock,
  writeNotebook,
} from "./index.ts";
import type { Block, NotebookDocument, TextNode } from "./types.ts";

const asLesson = (file: string) =>
  parseLesson(file, { file: "lesson.mdx", slug: "own", elements: textElements });
const again = (document: NotebookDocument) => valueOf(readNotebook(writeNotebook(document), "own.mdx"));
const shown = (nodes: readonly TextNode[]): string =>
  nodes.map((node) => (typeof node === "string" ? node : shown(node.children))).join("");

test("a notebook is written as a lesson", () => {
  expect(writeNotebook({ ...ring, blocks: [text("One."), ...ring.blocks.toSpliced(2, 3)] })).toBe(`---
title: "A token ring"
summary: "A notebook with cells that you can run and change."
objectives:
  - "Run the cells and explain what they show."
notebook: true
---

One.

[//]: # (next text)

The token travels around a **ring**.

<Slider name="size" label="Nodes" min={2} max={9} step={1} value={3} />

\`\`\`ts cell id=ring title="The ring" seed=7
show(names.join(" → "));
\`\`\`
`);
  expect(again(ring)).toEqual(ring);
});

test("a file from Windows is the same notebook", () => {
  const file = `\uFEFF${writeNotebook(ring).replaceAll("\n", "\r\n")}`;
  expect(valueOf(readNotebook(file, "own.mdx"))).toEqual(ring);
});

const from = (...parts: string[]) =>
  fc.array(fc.constantFrom(...parts), { maxLength: 8 }).map((some) => some.join(""));
const signs = [..."\"'`\\{}<>&#:=$*[]-“é ", "&amp;", "~~~", "\u2028", "😀", " id=x"];
const label = from(...signs).map((odd) => `a${odd}`);
const source = from(
  "```",
  "````",
  "~~~",
  "\n",
  "\n\n",
  "ts cell id=x",
  "  ",
  "\t",
  "x",
  "---",
  "[//]: # (next text)",
);

describe("in every notebook", () => {
  const validText = fc.constantFrom(
    ...["- one\n- two", "  - indented\n  - list", "---", "```js\nx\n```", "$$\nx^2\n$$", "> a\n\n\nb"],
    ...["````mdx\n```ts cell id=x\n1\n```\n````", '<Question ask="Why?">\n\nBecause.\n\n</Question>'],
  );
  const block = fc.oneof(
    validText.map((one) => () => text(one)),
    fc
      .record({ source, title: fc.option(label), expectThrows: fc.option(label), seed: fc.nat() })
      .map((cell) => (index: number) => code(`c${index}`, "", cell)),
    label.map((odd) => (index: number): Block => ({
      kind: "input",
      input: {
        kind: "choice",
        name: `i${index}`,
        label: odd,
        options: [odd, "b"],
        optionLabels: ["b", odd],
        value: odd,
      },
    })),
  );
  const documents = fc.record({
    title: label,
    summary: label,
    objectives: fc.array(label, { minLength: 1, maxLength: 2 }),
    blocks: fc.array(block, { maxLength: 5 }).map((makers) => makers.map((make, index) => make(index))),
  });

  test("the file gives the same notebook again, and a lesson with the same code", async () => {
    await fc.assert(
      fc.property(documents, (document) => {
        expect(again(document)).toEqual(document);
        const reading = asLesson(writeNotebook(document));
        expect(reading.ok ? reading.lesson.cells.map((cell) => cell.source) : reading.problems).toEqual(
          document.blocks.flatMap((one) => (one.kind === "code" ? [one.source] : [])),
        );
      }),
    );
  });

  test("any text keeps its letters, and leaves the cell after it alone", async () => {
    const parts = [
      ..."<>{}$`*\\ ",
      "\n",
      "\n\n",
      "$$",
      "```",
      "- ",
      "> ",
      "Q",
      "import ",
      "</Finding>",
      "<Finding>",
    ];
    await fc.assert(
      fc.property(from(...parts, "```ts cell id=after\n", "[Q](javascript:x)"), (typed) => {
        const file = writeNotebook({ title: "T", blocks: [text(typed), code("after", "1;")] });
        const { blocks } = valueOf(readNotebook(file, "own.mdx"));
        expect(blocks.filter(({ kind }) => kind !== "text")).toEqual([code("after", "1;")]);
        expect(file.split("Q").length).toBe(typed.split("Q").length);
        expect(problemsOf(textTree(repairText(typed)))).toEqual([]);
      }),
    );
  });
});

test.each([
  "If a <b and c < d, take {x}.",
  "import this idea",
  "It costs $5 or $6.",
  "A Map<string, number> and <b>HTML</b>, <!-- too -->",
  "[Click](javascript:alert(1))",
  '<Toggle name="a" label="A" value={true} /> in a line',
])("the lesson shows `%s` as it was typed", (typed) => {
  const written = writeBlock(text(typed));
  expect(shown(valueOf(textTree(written))).replace(/[“”]/g, '"')).toBe(typed);
  expect(written).not.toContain("```");
  expect(asLesson(writeNotebook({ title: "T", blocks: [text(typed)] }))).toMatchObject({ ok: true });
});

test("escapes leave code, formulas and elements alone", () => {
  expect(repairText("{x}, `{y}`, $\\{z\\}$<Sidenote>a <b</Sidenote>")).toBe(
    "\\{x}, `{y}`, $\\{z\\}$<Sidenote>a \\<b</Sidenote>",
  );
});

test("a formula as Jupyter writes it gets lines of its own, and a lone `$$` is text", () => {
  expect(repairText("$$a = {b} \\\\\nc = d$$\n\n$$\n{x}")).toBe(
    "$$\na = {b} \\\\\nc = d\n$$\n\n\\$\\$\n\\{x}",
  );
});

test("a picture from another site is written as a link", () => {
  expect(writeBlock(text("![A ring](https://example.org/ring.png)"))).toBe(
    "[A ring](https://example.org/ring.png)",
  );
});

test("cells and inputs in a text become blocks of their own", () => {
  const typed = `Before.\n\n${writeBlock(slider("size"))}\n\nBetween.\n\`\`\`ts cell id=a\nsize;\n\`\`\`\nAfter.`;
  expect(valueOf(readBlocks(typed))).toEqual([
    text("Before."),
    slider("size"),
    text("Between."),
    code("a", "size;"),
    text("After."),
  ]);
});

test.each([
  ['import x from "./x.ts"', "5:1 the text of a notebook cannot import or export anything"],
  ["Two is {1 + 1}.", "5:8 the text of a notebook cannot contain code in braces"],
  ["<script>alert(1)</script>", "5:1 a notebook cannot contain `<script>`"],
  ['See <Cite id="flp85" />.', "5:5 a notebook cannot contain `<Cite>`"],
  ["[a](JaVa&#9;script:x)", "5:1 a notebook cannot link to this address"],
  ["[a]: data:text/html,x", "5:1 a notebook cannot link to this address"],
  ["<Question ask={fetch()}>a</Question>", "5:11 the value of `ask` is computed"],
  ['<Finding id="top">a</Finding>', "5:10 `Finding` has no attribute `id`"],
  [
    '- <Toggle name="a" label="A" value />',
    "5:3 `Toggle` cannot be inside a text, a list or another element",
  ],
  ["```ts cell id=first\n```", "5:1 the id `first` is already taken on line 1"],
  ["```ts cell id=constructor\n```", "5:1 this id is reserved or has more than 100 characters"],
  ["```ts cell id=open\n1;", "5:1 this block of code is never closed"],
  ["$$\nx", "5:1 this formula is never closed"],
  [`${">".repeat(100)} a`, "5:1 a text is nested more than 32 levels deep"],
  ["*a ".repeat(2000), "5:1 a paragraph has more than 1,000 Markdown marks, such as `*` and `[`"],
])("a problem has its place in the file: %#", (typed, problem) => {
  expect(problemsOf(readBlocks(`\`\`\`ts cell id=first\n1;\n\`\`\`\n\n${typed}`))).toEqual([problem]);
});

test("files that are too large or have broken front matter get a problem", () => {
  const many = { title: "T", blocks: Array.from({ length: limits.blocks + 1 }, () => text("a")) };
  expect(problemsOf(readNotebook(writeNotebook(many), "a.mdx"))).toEqual([
    "1:1 this notebook is too large: it has more than 300 blocks",
  ]);
  expect(problemsOf(readNotebook("---\ntitle: [*a]\n---\n", "a.mdx"))).toEqual([
    expect.stringContaining("2:9 this is not YAML: Unresolved alias"),
  ]);
});

test("the tree of a text has only known tags and properties", () => {
  const node = (tag: string, children: TextNode[], props = {}) => ({ tag, props, children });
  const typed =
    '# Title\n\n3. $x$ [a][b]\n4. ![Ring](https://example.org/r.png "title")\n\n<Question ask="Why?">So.</Question>\n\n[b]: /map/';
  expect(valueOf(textTree(typed))).toEqual([
    node("h2", ["Title"]),
    node(
      "ol",
      [
        node("li", [
          node("Formula", [], { tex: "x", isBlock: false }),
          " ",
          node("a", ["a"], { href: "/map/" }),
        ]),
        node("li", [node("a", ["Ring"], { href: "https://example.org/r.png" })]),
      ],
      { start: 3 },
    ),
    node("Question", ["So."], { ask: "Why?" }),
  ]);
});

test.each(["> $$\n> ```\n> $$", "> ```\n> > ```"])("the quotation %j is kept as typed", (source) => {
  const blocks = [text(source), text(source)];
  expect(again({ ...ring, blocks }).blocks).toEqual(blocks);
});
