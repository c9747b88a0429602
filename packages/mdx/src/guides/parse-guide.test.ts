import { expect, test } from "vitest";
import { textElements } from "../text/element-names.ts";
import { parseGuide } from "./parse-guide.ts";

const parse = (text) =>
  parseGuide(text, { file: "docs/a.md", slug: "docs-a", elements: textElements }, (name) => name === "known");
const read = (...parts) => parse(["# A title", ...parts].join("\n\n")).lesson;
const preview = (text) => `~~~mdx preview\n${text}\n~~~`;
const example = (code: string, words = "") => `\`\`\`ts ${words}\n${code}\n\`\`\``;

test.each(["\n", "\r\n"])(
  "a guide is Markdown with a title and a summary, with the line ending %j",
  (end) => {
    const text = "\uFEFF# A title\n\n<!-- a note -->\n\nSee [this](a.md).\nIs {a} <3?\n\n## 1. First step";
    expect(parse(text.replaceAll("\n", end)).lesson).toMatchObject({
      title: "A title",
      summary: "See this. Is {a} <3?",
      headings: [{ depth: 2, id: "1-first-step", text: "1. First step" }],
      warnings: [],
    });
  },
);

test("the written output of a cell leaves the page, and that of a listing stays", () => {
  const output = "It prints:\n\n```text\n1\n```";
  const { tree } = read(example("console.log(1);"), output, example("console.log(await 1);"), output);
  expect(tree.children.map(({ lang, type }) => lang ?? type)).toEqual(["ts", "ts", "paragraph", "text"]);
});

test("an example can fold its code", () => {
  const { cells } = read(example("1;"), example("2;", "continued code=folded"));
  expect(cells.map(({ isFolded }) => isFolded)).toEqual([undefined, true]);
});

test("a preview follows its source, and its parts have their positions in the guide", () => {
  const lesson = `---\ntitle: B\nsummary: C\n---\n\n<Drill id="d" title="D" />\n\n${example("1;", "cell id=one")}`;
  const { tree, cells, drills } = read(preview(lesson), '```js title="drills/d.ts"\nexport default 1;\n```');
  expect(tree.children).toMatchObject([
    { value: lesson },
    { children: [{ name: "Drill" }, { value: "1;" }] },
    { lang: "js" },
  ]);
  expect(cells).toMatchObject([{ id: "one", position: { line: 12 } }]);
  expect(drills).toMatchObject([{ source: "export default 1;\n" }]);
});

test.each([
  ["", 1, "no title"],
  [`# A\n\n${preview("<Slidr />")}`, 4, "Slidr"],
  [`# A\n\n${preview("<Takeaways>")}`, 4, "Takeaways"],
  ["# A\n\n- ```mdx preview\n  a\n  ```", 3, "indented"],
  ["# A\n\n[a](#gone)", 3, "no anchor"],
  [
    `# A\n\n${preview(`<Toggle name="on" label="On" value={true} />\n\n${example("on;", "cell id=a record=choices")}`)}`,
    1,
    "record=choices",
  ],
  ["# A\n\n<hr>", 3, "HTML"],
])("the mistake in %j is reported at its line", (text, line, words) => {
  const { problems, lesson } = parse(text);
  expect(problems ?? lesson.warnings).toMatchObject([{ line, message: expect.stringContaining(words) }]);
});

test("an example becomes a cell with the id of its section, and gets the imports of the one that it continues", () => {
  const first = 'import { f, g } from "known";\nconst a = f(g);';
  const { cells } = read("## 2. Run it", example(first), example("f(a);", "continued"));
  expect(cells).toMatchObject([
    { id: "run-it", source: first },
    { id: "run-it-2", source: 'import { f } from "known";\n\nf(a);' },
  ]);
});

test.each([
  ["is an extract", example("1;", "from=a.ts")],
  ["imports another module", example('import { f } from "node:fs";\nf();')],
  ["is not valid in a cell", example("await 1;")],
  ["defines a name again", example("const a = 2;")],
])("an example that %s stays a listing, and so does its continuation", (_, code) => {
  const { cells } = read(example("const a = 1;"), code, example("2;", "continued"));
  expect(cells).toMatchObject([{ source: "const a = 1;" }]);
});

test("an example that defines a name again and prints its result runs in a block", () => {
  const again = 'import { f } from "known";\n\nconst a = f();\nconsole.log(a);';
  expect(read(example("const a = 1;"), example(again)).cells[1]).toMatchObject({
    id: "start-2",
    source: 'import { f } from "known";\n\n{\n  const a = f();\n  console.log(a);\n}',
  });
});
