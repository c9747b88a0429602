import { expect, test } from "vitest";
import { readGuide } from "./guide.ts";

const read = (...parts: string[]) =>
  readGuide(parts.join("\n\n"), {
    addressOf: (link) => `/to/${link}`,
    canImport: (name) => name === "known",
  });
const example = (code: string, words = "") => `\`\`\`ts ${words}\n${code}\n\`\`\``;

test("a guide has a title, headings with anchors, other links, and links in place of pictures", () => {
  const guide = read(
    "# A title",
    "See [this](a.md).",
    "## 1. First step",
    "![A ring](ring.png)",
    "<!-- a note -->",
  );
  expect(guide).toEqual({
    title: "A title",
    summary: "See this.",
    headings: [{ depth: 2, id: "1-first-step", text: "1. First step" }],
    blocks: [
      { kind: "element", tag: "p", html: 'See <a href="/to/a.md">this</a>.' },
      { kind: "element", tag: "h2", id: "1-first-step", html: "1. First step" },
      { kind: "element", tag: "p", html: '<a href="/to/ring.png">Picture: A ring</a>' },
    ],
  });
});

test("an example becomes a cell with the id of its section, and gets the imports of the one that it continues", () => {
  const first = 'import { f, g } from "known";\nconst a = f(g);';
  const { blocks } = read("## 2. Run it", example(first), example("f(a);", "continued"));
  expect(blocks.slice(1)).toEqual([
    { kind: "cell", id: "run-it", source: first },
    { kind: "cell", id: "run-it-2", source: 'import { f } from "known";\n\nf(a);' },
  ]);
});

test.each([
  ["is an extract", example("1;", "from=a.ts")],
  ["imports another module", example('import { f } from "node:fs";\nf();')],
  ["is not valid in a cell", example("await 1;")],
  ["defines a name again", example("const a = 2;")],
])("an example that %s stays a listing, and so does its continuation", (_, code) => {
  const { blocks } = read(example("const a = 1;"), code, example("2;", "continued"));
  expect(blocks.map(({ kind }) => kind)).toEqual(["cell", "listing", "listing"]);
});

test("an example that defines a name again and prints its result runs in a block", () => {
  const again = 'import { f } from "known";\n\nconst a = f();\nconsole.log(a);';
  expect(read(example("const a = 1;"), example(again)).blocks[1]).toEqual({
    kind: "cell",
    id: "start-2",
    source: 'import { f } from "known";\n\n{\n  const a = f();\n  console.log(a);\n}',
  });
});
