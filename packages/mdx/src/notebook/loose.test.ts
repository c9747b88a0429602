import * as fc from "fast-check";
import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { code, problemsOf, slider, text } from "./fixtures/blocks.ts";
import {
  isNotebook,
  limits,
  looseBlocks,
  notebookOfLesson,
  readNotebook,
  textTree,
  writeBlock,
  writeNotebook,
} from "./index.ts";

test("HTML from another tool becomes Markdown", () => {
  const html = `<h2>Results</h2>

A <b>Map<string></b> of {x}, <a href="https://example.org/a b">here</a>.<!-- to do --> ![Plot](data:image/png;base64,AAAA)

<script>alert("<b>")</script>

\`<b>\` and <span style="color: red">$a<b$</span>`;
  const { blocks, leftOut } = looseBlocks(html);
  expect(blocks.map((block) => writeBlock(block).split(/\n+/))).toEqual([
    [
      "## Results",
      "A **Map\\<string>** of \\{x}, [here](https://example.org/a%20b). Plot",
      "`<b>` and $a<b$",
    ],
  ]);
  expect(leftOut).toEqual([
    "Pictures inside the file were left out.",
    "Comments in the text were left out.",
    "The element `script` was left out, with its content.",
    "The tags of `span` were left out. The content was kept.",
  ]);
});

test("a lesson keeps its title, text, inputs and cells", () => {
  const lesson = `---
title: Rings
tags: [a]
---

import { Ring } from "./ring.tsx";

<Experiment ask="How long?">

${writeBlock(slider("size"))}

\`\`\`ts cell id=a seed=3
size;
\`\`\`

<Finding>Long <Cite id="lann77" />.</Finding>

</Experiment>

\`\`\`ts cell id=a
2;
\`\`\``;
  expect(looseBlocks(lesson)).toEqual({
    title: "Rings",
    blocks: [
      text("**Experiment:** How long?"),
      slider("size"),
      code("a", "size;", { seed: 3 }),
      text("<Finding>Long (lann77).</Finding>"),
      code("a-2", "2;"),
    ],
    leftOut: [
      "The front matter was left out, except for a title.",
      "Imports and exports in the text were left out.",
      "The tags of `Experiment` were left out. The content was kept.",
      "Citations and terms of the glossary became plain text.",
      "A cell got the new id `a-2`, because its own was taken.",
    ],
  });
});

test("any text becomes a valid notebook", async () => {
  const parts = [
    ...[
      ..."<>{}$`*\\ x",
      "\n",
      "\n\n",
      "$$",
      "```",
      "- ",
      "    ",
      "---\n",
      "a: b\n",
      "import ",
      "```ts cell\n",
    ],
    ...[
      "<b>",
      "</b>",
      "<svg>",
      "</svg>",
      "<Finding>",
      "</Finding>",
      "<Ring />",
      "<!--",
      "-->",
      writeBlock(slider("a")),
    ],
  ];
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...parts), { maxLength: 12 }), (some) => {
      const document = { title: "T", blocks: looseBlocks(some.join("")).blocks };
      expect(isNotebook(document)).toBe(true);
      for (const block of document.blocks)
        if (block.kind === "text") expect(problemsOf(textTree(block.source))).toEqual([]);
      expect(problemsOf(readNotebook(writeNotebook(document), "a.mdx"))).toEqual([]);
    }),
  );
});

test("text beyond the limits becomes a listing or is reported", () => {
  const slow = "[".repeat(5000);
  expect(looseBlocks(slow).blocks).toEqual([text(`\`\`\`text\n${slow}\n\`\`\``)]);
  const { blocks, leftOut } = looseBlocks(
    Array.from({ length: 400 }, (_, i) => writeBlock(code(`c${i}`, ""))).join("\n"),
  );
  expect(blocks.length).toBe(limits.blocks);
  expect(leftOut).toEqual([
    "The end was left out: a notebook has at most 300 blocks and 400,000 characters.",
  ]);
});

test("an exercise has its starter code, unless later cells need its solution", () => {
  const exercise = (id: string, more = "") =>
    `<Exercise id="${id}" title="${id}"${more}>\n\nDo it.\n\n</Exercise>\n\n`;
  const files = Object.fromEntries(
    ["free", "used", "secret"].flatMap((id) => [
      [`exercises/${id}/start.ts`, `const ${id} = "start";\n`],
      [`exercises/${id}/solution.ts`, `const ${id} = "solution of ${id}";\n`],
      [`exercises/${id}/test.ts`, "judge({});\n"],
    ]),
  );
  const body = `${exercise("free")}${exercise("used")}${exercise("secret", " graded")}${writeBlock(code("later", "used;"))}`;
  const reading = parseLesson(`---\ntitle: T\nsummary: S\nobjectives: [O]\n---\n\n${body}\n`, {
    file: "lesson.mdx",
    slug: "own",
    files,
  });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  const { blocks } = notebookOfLesson(reading.lesson, { works: new Map(), definitions: new Map() });
  expect(
    blocks.filter((block) => block.kind === "code").map(({ id, source, isFolded }) => [id, source, isFolded]),
  ).toEqual([
    ["free", 'const free = "start";', undefined],
    ["used", 'const used = "solution of used";', true],
    ["secret", 'const secret = "start";', undefined],
    ["later", "used;", undefined],
  ]);
  expect(blocks[0]).toEqual(text("**Exercise: free**\n\nDo it."));
  expect(JSON.stringify(blocks)).not.toContain("solution of secret");
});

test("an outcome of a lesson stays folded in its notebook, which has no predictions", () => {
  const body = `${writeBlock(code("run", "1;"))}\n\n<Outcome of="run">\n\nIt costs \\$1.\n\n</Outcome>`;
  const { lesson } = parseLesson(`---\ntitle: T\nsummary: S\n---\n\n${body}\n`, { file: "a.mdx", slug: "a" });
  const { blocks } = notebookOfLesson(lesson, { works: new Map(), definitions: new Map() });
  expect(blocks[1]).toEqual(text('<Question ask="What happens?">\n\nIt costs \\$1.\n\n</Question>'));
});
