import { describe, expect, test } from "vitest";
import { rendered } from "../../test/rendered.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";

const fenced = (info: string, code = "a\nb\nc\nd\ne\nf\n") => `\`\`\`${info}\n${code}\`\`\``;

function parse(text: string, file: string, more: object = {}) {
  return parseLesson(`---\ntitle: T\nsummary: S\n---\n\n${text}\n`, { file, slug: "lesson", ...more });
}

function read(text: string, file = "lesson.mdx", more: object = {}) {
  const reading = parse(text, file, more);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  const { lesson } = reading;
  const warnings = (lesson.warnings ?? []).map(({ line, message, hint }) => `${line} ${message} — ${hint}`);
  return { lesson, warnings };
}

const markedLines = (html: string) =>
  (html.match(/<span[^>]* data-line=[^>]*>/g) ?? []).flatMap((tag, place) =>
    tag.includes("lc-marked-line") ? place + 1 : [],
  );

describe.each(["lesson.md", "lesson.mdx"])("in %s", (file) => {
  test.each([
    "js {2,4-6}",
    "js{2,4-6}",
    "js{2, 4-6}",
    "js { 2, 4 - 6 }",
    "js {2} {4-6}",
    "{2,4-6}",
    "no-such-language {2,4-6}",
    'js title="a {1}.js" {2,4-6}',
    'js {2,4-6} title="a.js"',
    'js{2,4-6} title="a.js"',
    'js title="a.js"{2,4-6}',
  ])("%s marks its lines", async (info) => {
    const { lesson, warnings } = read(fenced(info), file);
    expect(markedLines(await rendered(lesson))).toEqual([2, 4, 5, 6]);
    expect(warnings).toEqual([]);
  });

  test.each([
    'go title="a/b.go"',
    "go title='a/b.go'",
    "go title=a/b.go",
    'title="a/b.go"',
    "go caption=a/b.go",
  ])("%s names its block", async (info) => {
    const { lesson, warnings } = read(fenced(info), file);
    expect(await rendered(lesson)).toContain(">a/b.go</figcaption>");
    expect(warnings).toEqual([]);
  });

  test.each([
    ["go file=./server.go", "`file=./server.go`", "Paste the code"],
    ["go showLineNumbers", "`showLineNumbers`", "no line numbers"],
    ["go showLineNumbers{3}", "`showLineNumbers{3}`", "no line numbers"],
    ['go linenums="1"', '`linenums="1"`', "no line numbers"],
    ["go:line-numbers", "`:line-numbers`", "no line numbers"],
    ["{.go .numberLines}", "`.numberLines`", "no line numbers"],
    ['go hl_lines="2 3"', '`hl_lines="2 3"`', "`{2,4-6}`"],
    ["go ins={2}", "`ins={2}`", "`{2,4-6}`"],
    ["go {2|3}", "`{2|3}`", "`{2,4-6}`"],
    ["go /a/", "`/a/`", "cannot mark words"],
    ['go "a"', '`"a"`', "cannot mark words"],
    ['go titel="a.go"', '`titel="a.go"`', 'Write `title="..."`'],
    ['go filename="a.go"', '`filename="a.go"`', 'Write `title="..."`'],
    ["go:a.go", "`:a.go`", 'Write `title="..."`'],
    ["rust,ignore", "`ignore`", "no such option"],
    ["go copy wrap", "`copy wrap`", "no such option"],
    ["go {7}", "`{7}`", "the block has 6 lines"],
    ["go {0}", "`{0}`", "from 1"],
    ["go {5-3}", "`{5-3}`", "Write `3-5`"],
    ["mermaid {2}", "`{2}`", "has no options"],
  ])("%s has one warning, and marks nothing", async (info, word, advice) => {
    const { lesson, warnings } = read(fenced(info), file);
    expect(warnings).toEqual([expect.stringContaining(`6 ${word} has no effect`)]);
    expect(warnings[0]).toContain(advice);
    expect(await rendered(lesson)).not.toMatch(/lc-marked-line|data-highlighted|data-line-numbers/);
  });

  test("a range that ends beyond the block marks the lines that exist", async () => {
    const { lesson, warnings } = read(fenced("go {5-9999999999}"), file);
    expect(warnings).toEqual([expect.stringContaining("`{7-9999999999}` has no effect")]);
    expect(markedLines(await rendered(lesson))).toEqual([5, 6]);
  });

  test("`from` names the source of the code, but does not load it", () => {
    expect(read(fenced("ts from=a.ts"), file).warnings).toEqual([]);
    expect(read(fenced("ts from=a.ts", ""), file).warnings).toEqual([expect.stringContaining("cannot load")]);
  });

  test.each([
    ["C++", "c++"],
    ["{r}", "r"],
    ["{.python}", "python"],
  ])("%s is only a language", (info, lang) => {
    const { lesson, warnings } = read(fenced(info), file);
    expect(lesson.tree!.children).toMatchObject([{ lang }]);
    expect(warnings).toEqual([]);
  });

  test("a cell refuses marks, like any option that it lacks", () => {
    expect(parse(fenced("ts cell id=a {1}", "1;\n"), file)).toMatchObject({
      problems: [{ line: 6, message: expect.stringContaining("a cell cannot mark lines") }],
    });
  });
});

test("the listings of a question have no options", () => {
  const quiz = `<Quiz id="q">\n\nWhich?\n\n${fenced("go {2}")}\n\n- [x] One\n- [ ] Two\n\n</Quiz>`;
  expect(read(quiz).warnings).toEqual([
    expect.stringContaining("10 `{2}` has no effect, because a question"),
  ]);
});

test("the listings of a hint have no options", () => {
  const files = {
    "exercises/a/start.ts": "const a = 0;\n",
    "exercises/a/solution.ts": "const a = 1;\n",
    "exercises/a/test.ts": "judge({ a });\n",
    "exercises/a/hints.md": `One.\n\n---\n\n${fenced("go {2}")}\n`,
  };
  const { lesson } = read('<Exercise id="a" title="A">\n\nDo it.\n\n</Exercise>', "lesson.mdx", { files });
  expect(lesson.warnings).toMatchObject([{ file: "exercises/a/hints.md", line: 5 }]);
});
