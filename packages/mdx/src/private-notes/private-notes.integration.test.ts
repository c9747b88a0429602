import { describe, expect, test } from "vitest";
import { rendered } from "../../test/rendered.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { notebookOfLesson } from "../notebook/from-lesson.ts";

const head = "---\ntitle: Clocks\nsummary: Week two.\n---\n\n";
const notes = (text: string) => `<div data-slide="notes">\n\n${text}\n\n</div>`;
const nothing = { works: new Map(), definitions: new Map() };

describe.each(["md", "mdx"])("private notes in .%s", (ending) => {
  const parse = (text: string, keepsPrivateNotes = false) =>
    parseLesson(head + text, { file: `clocks.${ending}`, slug: "clocks", keepsPrivateNotes });
  function lesson(text: string, keepsPrivateNotes = false) {
    const reading = parse(text, keepsPrivateNotes);
    if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
    return reading.lesson;
  }

  test.each([
    ["a paragraph", notes("The secret is $x^2$.")],
    ["one line", '<div data-slide="notes">secret</div>'],
    ["no blank lines", "<div id='a' data-slide = 'notes'>\nsecret\n</div>"],
    ["CRLF", notes("secret").replaceAll("\n", "\r\n")],
    ["a heading", notes("## secret")],
    ["inner blocks", notes(`<div>\n\none\n\n</div>\n\n${notes("two")}\n\nsecret`)],
    ["an end tag in code", notes("`</div>`\n\n```html\n</div>\n```\n\nsecret")],
    ["an item of a list", '- One\n\n  <div data-slide="notes">\n\n  secret\n\n  </div>\n\n- Two'],
    ["an author's slide", `<div data-slide>\n\nShown\n\n${notes("secret")}\n\n</div>`],
    ["a picture", `${notes("![A clock][c]")}\n\n[c]: secret.png`],
    ["footnotes", `${notes("See[^a].")}\n\n[^a]: And[^b].\n\n[^b]: secret`],
  ])("are only in a preview: %s", (_, text) => {
    const whole = `Before.\n\n${text}\n\nAfter.`;
    expect(JSON.stringify(lesson(whole))).not.toContain("secret");
    expect(lesson(whole).body).toMatch(/Before\.[^]*After\./);
    expect(JSON.stringify(lesson(whole, true).tree)).toContain("secret");
    expect(notebookOfLesson(lesson(whole, true), nothing)).toEqual(notebookOfLesson(lesson(whole), nothing));
  });

  test("give no name of a theorem to the notebook of a preview", () => {
    const text = `${notes("> [!LEMMA] secret\n> One.")}\n\n> [!THEOREM]\n> Two.`;
    const notebook = JSON.stringify(notebookOfLesson(lesson(text, true), nothing));
    expect(notebook).toMatch(/Theorem 1.*Two/);
    expect(notebook).not.toContain("secret");
  });

  test("keep their mark in a preview, and add nothing to its contents", async () => {
    const previewed = lesson(`## Drift\n\n${notes("## Aside\n\nSay it.")}`, true);
    expect(previewed.headings.map(({ text }) => text)).toEqual(["Drift"]);
    expect(await rendered(previewed)).toMatch(/<div data-slide="notes">.*Say it\./s);
  });

  test("leave the numbers of later lines, shared footnotes and examples of the mark as they are", () => {
    const text = `${notes("One[^a]")}\n\n\`\`\`ts cell id=a\n1\n\`\`\`\n\nTwo[^a]\n\n[^a]: Shared\n\n\`\`\`md\n${notes("Example")}\n\`\`\``;
    expect(lesson(text).cells).toEqual(lesson(text, true).cells);
    expect(lesson(text).body).toMatch(/Shared[^]*Example/);
  });

  test.each(["wide", "none", "2", "notation"])("the value %s omits its text, with a warning", (value) => {
    const { body, warnings } = lesson(
      `<div data-slide="${value}">\n\nDoubtful\n\n</div>\n\n<div data-slide="b"></div>`,
    );
    expect(body).not.toContain("Doubtful");
    expect(warnings).toMatchObject([
      { line: 6, column: 1, severity: "warning", message: expect.stringContaining(value) },
      { line: 12, column: 1 },
    ]);
  });

  test.each([
    '<div class="note footnotes hidden">x</div>',
    '<div data-side="left" data-size="hidden" id="notes" title="my notes here">x</div>',
    '`<div data-silde="notes">` and `<div class="notes">`',
  ])("%s is not taken for notes", (text) => expect(lesson(text).warnings ?? []).toEqual([]));

  test("a sentence may mention the attribute", () => {
    expect(lesson("Set data-slide=3, as the data-slides note says.").warnings ?? []).toEqual([]);
  });

  test.each([
    ['<div data-slide="note">\n\nx\n\n</div>', 6, '`data-slide="note"` is not a mark'],
    ['<div data-slide="Notes">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-slide="speaker-notes">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-slide="privat">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-slide="hiden">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-slide="\nnotes">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-slide={\n"notes"}>\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-slid="notes">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-slides="notes">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div data-silde="notes">\n\nx\n\n</div>', 6, '`data-silde="notes"` is not a mark'],
    ['<div dta-slide="private">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div daat-sldie="notes">\n\nx\n\n</div>', 6, "is not a mark"],
    ['<div slide="notes">\n\nx\n\n</div>', 6, "is not a mark"],
    ["<div data-notes>\n\nx\n\n</div>", 6, "`data-notes` is not a mark"],
    ["<div data-slide-notes>\n\nx\n\n</div>", 6, "is not a mark"],
    ["<div data-slide notes>\n\nx\n\n</div>", 6, "is not a mark"],
    ["<div data-slide=“notes”>\n\nx\n\n</div>", 6, "is not a mark"],
    ['<div data-slide="notes">\n\nx', 6, "never closed"],
    [`<div data-slide="notes">\n\nx\n\n${notes("y")}`, 6, "never closed"],
    ['<div data-slide="notes" />\n\nx', 6, "never closed"],
    [`${notes("x")}\n\ny\n\n</div>`, 14, "closes nothing"],
    [`${notes("x")} y`, 10, "text follows"],
    ['a <span data-slide="notes">x</span>', 6, "must be a `<div>`"],
    ['> <div data-slide="notes">x</div>', 6, "begins a line"],
    ['{true && <div data-slide="notes">x</div>}', 6, "begins a line"],
    [notes("```ts cell id=a\n1\n```"), 8, "cannot contain a cell"],
    [notes('<Exercise id="a">\n\nx\n\n</Exercise>'), 8, "cannot contain `<Exercise>`"],
    [`[a]\n\n${notes("[a]: https://example.org")}`, 10, "the public text uses it"],
  ])("refuse %j", (text, line, message) => {
    for (const isPreview of [false, true])
      expect(parse(text, isPreview)).toMatchObject({
        problems: [{ line, message: expect.stringContaining(message) }],
      });
  });

  test("are refused inside a question, which a Markdown file cannot have either", () => {
    const text = `<Quiz id="a">\n\n${notes("x")}\n\nWhy?\n\n- [x] a\n- [ ] b\n\n</Quiz>`;
    const element = { line: 6, message: expect.stringContaining("cannot have the element") };
    const inside = { line: 8, message: expect.stringContaining("inside a question") };
    const problems = ending === "md" ? [element, inside] : [inside];
    for (const isPreview of [false, true]) expect(parse(text, isPreview)).toMatchObject({ problems });
  });
});

test("an indented mark in Markdown is refused, because it would be published as code", () => {
  expect(
    parseLesson('a\n\n    <div id="a" data-slide="notes">x</div>', { file: "a.md", slug: "a" }),
  ).toMatchObject({
    problems: [{ line: 3, message: expect.stringContaining("indented") }],
  });
});

test("an indented example of a public mark stays code", () => {
  expect(parseLesson('a\n\n    <div data-slide="only">x</div>', { file: "a.md", slug: "a" }).ok).toBe(true);
});

test("a citation in private notes is not one of the lesson", () => {
  const text = head + notes('<Cite id="lamport78" />');
  expect(parseLesson(text, { file: "a.mdx", slug: "a" })).toMatchObject({ lesson: { mentions: [] } });
});
