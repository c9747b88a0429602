import { describe, expect, test } from "vitest";
import { compileLesson } from "../compile.ts";
import { mentionsAsText } from "../exercises/mentions-as-text.ts";
import { parseLesson } from "./parse-lesson.ts";
import { textOf } from "./tree.ts";

const works = new Map([
  ["a", { by: "Gray", when: "1978" }],
  ["DBLP:x/b_1", { by: "Lynch", when: "1996" }],
]);
const inQuestion = (text: string) => mentionsAsText(text, { works, definitions: new Map() });

test.each([
  ["[@a]", "(Gray 1978)"],
  ["[see @a, p. 3; also\n@DBLP:x/b_1]", "(see Gray 1978, p. 3; also Lynch 1996)"],
  ["Gray [-@a]", "Gray (1978)"],
  ['<Cite id="a, DBLP:x/b_1" at="p. 3" />', "(Gray 1978; Lynch 1996, p. 3)"],
  ['<Cite id="a,DBLP:x/b_1" inText />', "Gray (1978); Lynch (1996)"],
])("%s reads %s", (written, shown) => {
  expect(inQuestion(written).replace(/\[|\]\(#reference-.*?\)/g, "")).toBe(shown);
});

describe.each(["md", "mdx"])("in a .%s file", (extension) => {
  function read(text: string, citedKeys = [...works.keys()]) {
    const source = { file: `lesson.${extension}`, slug: "lesson", citedKeys };
    const reading = parseLesson(`---\ntitle: T\nsummary: S\n---\n\n${text}\n`, source);
    if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
    return { warnings: [], ...reading.lesson };
  }

  test("brackets cite works, which are the source of their sentence", async () => {
    const lesson = read("It takes 30 rounds\n[see @a, p. 3; @DBLP:x/b_1].");
    expect(lesson.mentions.map(({ id, position }) => `${position.line} ${id}`)).toEqual([
      "7 a",
      "7 DBLP:x/b_1",
    ]);
    expect(lesson.numbers).toMatchObject([{ written: "30", isCited: true }]);
    expect(await compileLesson(lesson)).toMatch(/id: ?"a",\s*form: ?"bare",\s*at: ?"p. 3"/);
  });

  test.each([
    "`[@a]`",
    "See \\[@a] here",
    "[\\@a]",
    "[@a](https://example.org)",
    "[@a]\n\n[@a]: https://example.org",
    "node[@a]",
    "[me@a]",
    "Ask @a",
    "## Clocks [@a]",
  ])("%j keeps its meaning", (text) => {
    expect(read(text)).toMatchObject({ mentions: [], warnings: [] });
    expect(inQuestion(text)).toBe(text);
  });

  test("an escaped key does not hide a shorter one", () => {
    expect(read("Ask [\\@admins] about [@a].").mentions).toMatchObject([{ id: "a" }]);
  });

  test("code in tags keeps its brackets", () => {
    expect(read("Type <kbd>[@a]</kbd> or <code>[@a]</code>.").mentions).toEqual([]);
  });

  test.each([
    ["[@a; @typo]", "has no usable work `typo`"],
    ["[@a, *passim*]", "is not plain text"],
  ])("%s stays text, with a warning", (text, message) => {
    const { tree, warnings } = read(text);
    expect(textOf(tree!)).toContain("[@a");
    expect(warnings).toMatchObject([{ line: 6, message: expect.stringContaining(message) }]);
  });

  test("a citation in the title of a theorem leaves its anchor", () => {
    const text = "> [!THEOREM] Generals [@a]\n> They fail.";
    expect(read(text)).toMatchObject({ mentions: [{ id: "a" }], notation: read(text, []).notation });
  });
});
