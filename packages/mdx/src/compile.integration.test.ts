import { getMDXComponent } from "mdx-bundler/client/index.js";
import { describe, expect, test } from "vitest";
import { compileLesson } from "./compile.ts";
import { type LessonReading, parseLesson } from "./lesson/parse-lesson.ts";

type Rendered = { type: unknown; props: { children?: unknown; [name: string]: unknown } };

/** Evaluates compiled code with a JSX runtime that only collects elements, and returns the elements of the lesson. */
async function elementsOf(body: string, frontMatter = "", layout = {}): Promise<Rendered[]> {
  const text = `---\ntitle: A\nsummary: B\nobjectives: [c]\n${frontMatter}---\n${body}`;
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  const code = await compileLesson(reading.lesson, layout);
  const jsx = (type: unknown, props: Rendered["props"]): Rendered => ({ type, props });
  const Text = getMDXComponent(code, { _jsx_runtime: { jsx, jsxs: jsx, Fragment: "fragment" } });
  const content = Text({
    components: {
      Cell: "Cell",
      Note: "Note",
      Quiz: "Quiz",
      Slider: "Slider",
      Toggle: "Toggle",
      _Lead: "Lead",
    },
  });
  return flatten(content);
}

function flatten(node: unknown): Rendered[] {
  if (Array.isArray(node)) return node.flatMap(flatten);
  if (typeof node !== "object" || node === null) return [];
  const element = node as Rendered;
  return [element, ...flatten(element.props.children)];
}

const ofType = (elements: readonly Rendered[], type: string) =>
  elements.filter((element) => element.type === type).map(({ props }) => props);

describe("a compiled lesson", () => {
  test("has a Cell in place of each cell, also inside other elements", async () => {
    const elements = await elementsOf(
      '```ts cell id=tick\n1;\n```\n\n<Note>\n\n```ts cell id=tock title="x"\n2;\n```\n\n</Note>\n',
    );
    expect(ofType(elements, "Cell")).toEqual([{ id: "tick" }, { id: "tock" }]);
    expect(ofType(elements, "Note").flatMap((note) => ofType(flatten(note.children), "Cell"))).toEqual([
      { id: "tock" },
    ]);
    expect(ofType(elements, "pre")).toEqual([]);
  });

  test("has inputs in the first cell whose output depends on them, in their order", async () => {
    const elements = await elementsOf(
      [
        '<Slider name="delta" label="Delay" min={1} max={9} value={5} />\n',
        "Some text.\n",
        '<Note>\n\n<Toggle name="isLost" label="Lost" value={false} />\n\n</Note>\n',
        '<Toggle name="isUnused" label="Unused" value={false} />\n',
        "```ts cell id=rule\nconst twice = 2 * delta;\n```\n",
        "```ts cell id=other\n7;\n```\n",
        "```ts cell id=seen\n[twice, isLost];\n```\n",
      ].join("\n"),
    );
    const namesIn = (children: unknown) => flatten(children).map(({ props }) => props["name"]);
    expect(ofType(elements, "Cell").map(({ id, children }) => [id, namesIn(children)])).toEqual([
      ["rule", []],
      ["other", []],
      ["seen", ["delta", "isLost"]],
    ]);
    expect(namesIn(ofType(elements, "Note")[0]!.children)).toEqual([]);
    expect(elements.filter(({ props }) => props["name"] === "isUnused")).toHaveLength(1);
  });

  test("a reworded heading keeps its former anchors", async () => {
    const anchors = "formerAnchors:\n  mend-it: fix-it\n  repair-it: fix-it\n";
    const elements = await elementsOf("## Fix it\n\n## Try it\n", anchors);
    const ids = ofType(elements, "h2").map((h2) => [
      h2.id,
      flatten(h2.children).map(({ props }) => props.id),
    ]);
    expect(ids).toEqual([
      ["fix-it", ["mend-it", "repair-it"]],
      ["try-it", []],
    ]);
  });

  // The page does not show the inside of a question, so the second heading and cell of the text are its first ones.
  test("gives cells and headings their own ids after a question that contains a cell and a heading", async () => {
    const question = [
      '<Quiz id="sum">',
      "",
      "What is 1 + 1?",
      "",
      "- [x] 2",
      "- [ ] 3",
      "",
      "### Proof",
      "",
      "```ts cell id=proof",
      "1 + 1;",
      "```",
      "",
      "</Quiz>",
    ];
    const after = ["", "### Next", "", '```ts cell title="not \\"id=title\\"" id=next', "2;", "```", ""];
    const elements = await elementsOf([...question, ...after].join("\n"));
    expect(ofType(elements, "h3")).toMatchObject([{ id: "next", children: "Next" }]);
    expect(ofType(elements, "Cell")).toEqual([{ id: "next" }]);
  });

  test("has ids on headings of depth 2 and 3 only", async () => {
    const elements = await elementsOf("## Time\n\n### Time\n\n#### Time\n");
    expect(["h2", "h3", "h4"].map((type) => ofType(elements, type)[0]?.id)).toEqual([
      "time",
      "time-1",
      undefined,
    ]);
  });

  test("a paragraph that is only an element begins with an opening quotation mark", async () => {
    const elements = await elementsOf('Before.\n\n<Note>"Yes"</Note>\n');
    expect(ofType(elements, "Note")).toEqual([{ children: "“Yes”" }]);
  });

  test("can be compiled again, with other inputs", async () => {
    const text = '<Toggle name="isLost" label="Lost" value={false} />\n\n```ts cell id=seen\nisLost;\n```\n';
    const { lesson } = parseLesson(`---\ntitle: A\nsummary: B\nobjectives: [c]\n---\n${text}`, {
      file: "lesson.mdx",
      slug: "a",
    }) as Extract<LessonReading, { ok: true }>;
    const first = await compileLesson(lesson);
    expect(await compileLesson({ ...lesson, inputs: [] })).not.toBe(first);
    expect(await compileLesson(lesson)).toBe(first);
  });

  test("contains the packages that the text imports", async () => {
    const elements = await elementsOf(
      'import { EXIT } from "unist-util-visit";\n\n*Is it {String(EXIT)}?*\n',
    );
    expect(ofType(elements, "em")).toEqual([{ children: ["Is it ", "false", "?"] }]);
  });

  test("highlights other blocks of code, in both themes and without a background", async () => {
    const elements = await elementsOf('```json\n{ "a": 1 }\n```\n');
    const [pre] = ofType(elements, "pre");
    expect(pre?.style).toBeUndefined();
    const one = ofType(elements, "span").find(({ children }) => children === "1");
    expect(one?.style).toEqual({ "--shiki-light": "#8A4510", "--shiki-dark": "#E3B07C" });
  });

  test("does not change code in an unknown language", async () => {
    const elements = await elementsOf("```tla\nx' = x + 1\n```\n");
    expect(
      flatten(ofType(elements, "pre")[0]?.children).some(({ props }) => props.children === "x' = x + 1"),
    ).toBe(true);
  });

  test("has tables, and a rule at the beginning is not read as front matter", async () => {
    const elements = await elementsOf("---\n\n| a | b |\n| - | - |\n| 1 | 2 |\n");
    expect(ofType(elements, "hr")).toHaveLength(1);
    expect(ofType(elements, "td").map(({ children }) => children)).toEqual(["1", "2"]);
  });
});

describe("the layout of a page", () => {
  const cells = (...ids: string[]) => ids.map((id) => `\`\`\`ts cell id=${id}\n1;\n\`\`\`\n\n`).join("");

  test.each([
    ["", ["Cell"]],
    ["One.\n\n", ["p", "Cell"]],
    ["One.\n\nTwo.\n\n", []],
    [cells("silent"), []],
  ])("after %j, the lead of the home page has %j", async (before, expected) => {
    const elements = await elementsOf(before + cells("a", "b"), "", { figures: ["a", "b"] });
    expect(flatten(ofType(elements, "Lead")[0]!.children).map(({ type }) => type)).toEqual(expected);
  });
});
