import { describe, expect, test } from "vitest";
import { compileLesson } from "../compile.ts";
import { mentionsAsText } from "../exercises/mentions-as-text.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { textElements } from "../text/element-names.ts";
import { textOf } from "../text/tree.ts";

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

  test.each([
    ["See [@a], and write [\\@a] for the text.", "See #, and write [@a] for the text."],
    ["Write [\\@a] or \\[@a], and see [@a].", "Write [@a] or [@a], and see #."],
    ["[@a] [\\@a] [@a] [see -\\@a, p. 3] [@a]", "# [@a] # [see -@a, p. 3] #"],
    ["> Write [\\@a]\n> or [see\n> \\@a], and\n> see [@a].", "Write [@a]\nor [see\n@a], and\nsee #."],
    ["See [@a],\r\nwrite [\\@a],\r\nsee [@a].", "See #,\nwrite [@a],\nsee #."],
    ["&amp; &#64; &#91; \\* \\[1\\] :tada: [\\@a] [@a]", "& @ [ * [1] 🎉 [@a] #"],
    ["Write `[\\@a]` and *[\\@a]*, and see [@a].", "Write [\\@a] and [@a], and see #."],
    ["At www.example.org, [\\@a] is not [@a].", "At www.example.org, [@a] is not #."],
    ["- [x] Write \\[@a], see [@a]", "Write [@a], see #"],
    ["| [\\@a] | [@a] |\n| - | - |", "[@a]#"],
    ["[@a; \\@a] [\\@a, *passim*] [\\@typo] [@a]", "[@a; @a] [@a, passim] [@typo] #"],
  ])("in %j, only the escaped brackets stay text", (text, expected) => {
    const { tree, warnings } = read(text);
    // A citation has no text in the tree except its parentheses.
    expect(textOf(tree!).replaceAll("()", "#").trim()).toBe(expected);
    expect(warnings).toEqual([]);
    expect(inQuestion(text).split("Gray 1978")).toHaveLength(expected.split("#").length);
  });

  test("a warning after an escape has its place", () => {
    expect(read("Write [\\@a],\nnot [\\@a] or [@typo].").warnings).toMatchObject([{ line: 7, column: 14 }]);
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

  const problemsIn = (text: string, head = "", citedKeys?: string[]) => {
    const source = { file: `lesson.${extension}`, slug: "lesson", elements: textElements, citedKeys };
    const reading = parseLesson(`---\ntitle: T\nsummary: S\n${head}---\n\n${text}\n`, source);
    return reading.ok ? (reading.lesson.warnings ?? []) : reading.problems;
  };

  test.each(["[@flp]", "[-@flp]", "[see @flp, p. 3]", "[as in @flp85]"])(
    "without a bibliography, %s says how to add one",
    (text) =>
      expect(problemsIn(text)).toMatchObject([
        { line: 6, severity: "warning", hint: expect.stringContaining("as bibliography.bib") },
      ]),
  );

  test.each([
    ["\\cite{flp}", "[@flp]"],
    ["\\citep[p. 3]{flp, DBLP:x/y}", "[@flp; @DBLP:x/y]"],
    ["{cite}`flp,dls`", "[@flp; @dls]"],
    ["{cite:p}`flp`", "[@flp]"],
    [":cite:`flp`", "[@flp]"],
    ["{% cite flp -l 3 %}", "[@flp]"],
  ])("%s is told to become %s", (text, brackets) => {
    expect(problemsIn(`See ${text}.`)).toMatchObject([{ line: 6, hint: expect.stringContaining(brackets) }]);
  });

  test.each([
    "Write to ann@example.org [or bob2024@example.org].",
    "Ask @alice [thanks, @bob] or [@carol](https://example.org).",
    "Type `\\cite{flp}`, `[@flp]` or ``{cite}`flp` ``.",
    "```tex\n\\cite{flp} [@flp]\n```",
  ])("%j is no citation, with or without a bibliography", (text) => {
    expect(problemsIn(text)).toEqual([]);
    expect(problemsIn(text, "", [])).toEqual([]);
  });

  test("`bibliography` in the front matter says how to load the file", () => {
    expect(problemsIn("Text.", "bibliography: references.bib\n")).toMatchObject([
      { line: 4, hint: expect.stringContaining("as bibliography.bib") },
    ]);
  });

  test("a citation in the title of a theorem leaves its anchor", () => {
    const text = "> [!THEOREM] Generals [@a]\n> They fail.";
    expect(read(text)).toMatchObject({ mentions: [{ id: "a" }], notation: read(text, []).notation });
  });
});
