import { describe, expect, test } from "vitest";
import { textElements } from "../text/element-names.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";

const head = "---\ntitle: Clocks\nsummary: Week two.\n---\n\n";

const parse = (ending: string, text: string, keepsPrivateNotes = false) =>
  parseLesson(head + text, { file: `a.${ending}`, slug: "a", elements: textElements, keepsPrivateNotes });

function lesson(...args: Parameters<typeof parse>) {
  const reading = parse(...args);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

function expectOmitted(ending: string, text: string) {
  const read = lesson(ending, `Before.\n\n${text}\n\nAfter.`);
  expect(JSON.stringify(read)).not.toContain("secret");
  expect(read.body).toMatch(/Before\.[^]*After\./);
  expect(read.body.match(/Shown/g)).toEqual(text.match(/Shown/g));
  expect(read.warnings).toMatchObject([
    { severity: "warning", message: expect.stringContaining("leaves out") },
  ]);
}

describe.each([
  ["md", "<Notes>", "</Notes>"],
  ["md", '<aside class="notes">', "</aside>"],
  ["md", '<div class="notes">', "</div>"],
  ["mdx", '<div className="notes">', "</div>"],
  ["md", '<div data-slide="Notizen">', "</div>"],
  ["mdx", '<aside className="small notes">', "</aside>"],
  ["mdx", '<div data-slide="Notizen">', "</div>"],
])("in .%s, %s", (ending, open, close) => {
  const block = (text: string) => `${open}\n\n${text}\n\n${close}`;

  test.each([
    ["a heading and a citation", block('## secret\n\n<Cite id="secret" />')],
    ["text without blank lines", `${open}\nsecret[^a]\n${close}\nShown\n\n[^a]: secret`],
    ["part of a line", `Shown ${open}secret${close} Shown`],
    ["part of a footnote", `Shown[^a]\n\n[^a]: Shown ${open}[b]${close}\n\n[b]: secret.pdf`],
    ["inner notes", block(`${block("one")}\n\n<div data-slide="notes">two</div>\n\nsecret`)],
    ["an end tag in code", block(`\`${close}\` secret`)],
    ["a picture", `${block("![A clock][c]")}\n\n[c]: secret.png`],
    ["a cell", block("```ts cell id=secret\n1\n```")],
  ])("omits %s", (_, text) => expectOmitted(ending, text));

  test("keeps a quotation whole, and the numbers of later lines", () => {
    const quotation = `One\n\n${block("secret")}\n\nTwo`.replace(/^/gm, "> ");
    const { tree, cells } = lesson(ending, `${quotation}\n\n\`\`\`ts cell id=a\n1\n\`\`\``);
    expect(JSON.stringify(tree).match(/"blockquote"/g)).toHaveLength(1);
    expect(cells).toMatchObject([{ position: { line: 17 } }]);
  });

  test("is in a preview only inside private notes", () => {
    const { body } = lesson(
      ending,
      `${block("secret")}\n\n<div data-slide="notes">\n\n${block("Say it")}\n\n</div>`,
      true,
    );
    expect(body).not.toContain("secret");
    expect(body).toContain("Say it");
  });

  test.each([
    ["no end", `${open}\n\nsecret`],
    ["two ends", `${block("one")}\n\nsecret\n\n${close}`],
    ["an end inside other notes", `${block('<section data-slide="x">')}\n\nsecret\n\n</section>`],
    ["a misspelled mark", block('<div data-slide="note">secret</div>')],
  ])("is refused with %s", (_, text) => expect(parse(ending, text).ok).toBe(false));
});

test.each([
  ["md", "<ASIDE CLASS=notes>secret</aside>"],
  ["md", "<aside class=“notes”>secret</aside>"],
  ["md", "<aside title=\"a > b\"\n  class = 'notes'>\n<!-- </aside> -->\nsecret\n</aside>"],
  ["md", '<img data-slide="2" src="secret.png"> Shown'],
  ["md", "List<Notes> Shown <Notes>secret</Notes>"],
  ["mdx", '<aside class="notes">secret</aside>'],
  ["mdx", '<p title={"a > b"} data-slide={1 + 1}>secret</p>'],
  ["mdx", '{true && <aside className="notes">secret</aside>}'],
  ["md", "<notes>secret</notes>"],
  ["md", "<speaker-notes>secret</speaker-notes>"],
  ["md", '<p class="private">secret</p>'],
  ["mdx", 'Shown <span className="notes">secret</span>'],
  ["mdx", '<section className="small notes">secret</section>'],
  ["mdx", '<div className={"speaker-notes"}>secret</div>'],
  ["mdx", '<section data-notes="secret">x</section>'],
  ["md", '<div data-type="notes">secret</div>'],
  ["mdx", "::: notes\nsecret\n:::"],
  ["md", "::: {.small .notes}\n\n::: inner\none\n:::\n\nsecret\n\n:::"],
  ["md", "::: box\nShown\n\n::: notes\nsecret\n:::\n\nShown\n:::"],
  ["md", "Shown %%secret%% Shown"],
  ["md", "%%\n\nsecret\n\n%%"],
  ["md", "{% comment %}secret{% endcomment %}"],
  ["md", "{::comment}\nsecret\n{:/comment}"],
  ["md", "Shown {>> secret <<}"],
])("in .%s, %j is omitted", expectOmitted);

test.each(["::: notes\nsecret", "%%\nsecret", "{% comment %}secret", "{>> secret"])(
  "%j is refused, because it never ends",
  (text) =>
    expect(parse("md", text)).toMatchObject({
      problems: [{ line: 6, message: expect.stringContaining("unclear where they end") }],
    }),
);

test.each([
  ["md", "List<Notes> Shown", 0],
  ["md", "`<Notes>` Shown `</Notes>`", 0],
  ["md", "\\<Notes> Shown \\</Notes>", 0],
  ["md", '<aside class="note footnotes release-notes">Shown</aside>', 0],
  ["md", '<a href="#a" data-slide="next">Shown</a>', 0],
  ["md", "::: note\nShown\n:::", 0],
  ["md", "Shown `%%a%%`, 50%% or 100%%, and \\%% too", 0],
  ["md", "~~~\n::: notes\nShown\n:::\n~~~", 0],
  ["md", "The tag <Notes> is Shown", 1],
  ["mdx", "export const Notes = ({ children }) => <b>{children}</b>;\n\n<Notes>Shown</Notes>", 0],
  ["mdx", "export const Step = ({ n }) => <b data-slide={n}>Shown</b>;\n\n<Step n={1} />", 1],
])("in .%s, %j stays, with %i warnings", (ending, text, count) => {
  const { body, warnings = [] } = lesson(ending, text);
  expect(body).toContain(text);
  expect(warnings).toHaveLength(count);
});

test("MDX refuses `<Notes>` as an unknown element", () => {
  expect(parse("mdx", "<Notes>secret</Notes>")).toMatchObject({
    problems: [{ message: expect.stringContaining("Notes") }],
  });
});

test("an error that follows from omitted text comes with the warning", () => {
  expect(parse("mdx", '[Below](#drift)\n\n<div data-slide="2">\n\n## Drift\n\n</div>')).toMatchObject({
    problems: [{ line: 6 }, { line: 8, severity: "warning" }],
  });
});
