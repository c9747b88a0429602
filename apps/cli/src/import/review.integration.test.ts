import { expect, test } from "vitest";
import { notesWith } from "../../test/notes.ts";

async function imported(files) {
  const notes = notesWith(files);
  return { ...notes, ...(await notes.import()) };
}

test.each([
  [
    "| a | b |\n| - | - |\n| one | two | third cell |",
    'a.md:5 these words are not on the page: "third cell"',
  ],
  ["<svg>\n<text>Node north</text></svg>", 'a.md:4 these words are not on the page: "node north"'],
  ["[Lamport]: wrote", 'a.md:3 these words are not on the page: "lamport wrote"'],
  ["Write 100%% for all, and 5%% too.", "a.md:3 the text up to the next %%"],
  ["It is key %% n, or (key + 1) %% n.", "a.md:3 the text up to the next %%"],
  ["![Ring](https://pictures.example/r.png)", '"allowedHosts": ["pictures.example"]'],
])("reports what becomes of %j", async (text, message) => {
  const { printed } = await imported({ "a.md": `# Title\n\n${text}\n` });
  expect(printed).toContain(message);
  expect(printed).toContain("Needs a look: 1");
});

test.each([
  ["_config.yml", "$e\\_1 \\\\{0\\\\}$", "$e_1 \\{0\\}$"],
  [
    "_quarto.yml",
    "  Server   Term\n  ------   ----\n  North    $3$",
    "| Server | Term |\n| --- | --- |\n| North | $3$ |",
  ],
  ["_quarto.yml", "| One line\n| Another", "One line  \nAnother"],
  ["_toc.yml", "---\nsubstitutions:\n  who: Ann *Li*\n---\nHello, {{ who }}.", "Hello, Ann *Li*."],
  ["mkdocs.yml", '--8<-- "code.py:mid"\n\n```\n--8<-- "code.py:1:1,5:"\n```', "two\n\n```\none\nthree\n```"],
  ["mkdocs.yml", "![R](ring#only-light)![R](ring#only-dark)", "![R](ring.png)"],
  ["none.txt", "![bg opacity:0.1](ring)\n\nUse {{ .Release }} here.", "Use {{ .Release }} here."],
])("with %s, converts %j", async (settings, text, expected) => {
  const { copy } = await imported({
    [settings]: "",
    "a.md": text,
    "code.py": "one\n# --8<-- [start:mid]\ntwo\n# --8<-- [end:mid]\nthree",
    ring: Buffer.from("89504e47", "hex"),
  });
  expect(copy("a.md").trim()).toBe(expected);
});

test("the report groups repeated messages, and ends with an account of all files", async () => {
  const broken = `${"Die Uhren gehen nie genau, und keine Nachricht kommt sofort an. ".repeat(5)}[Mehr](none.md)`;
  const { printed } = await imported({
    "a.md": broken,
    "b.md": broken,
    "c.md": broken,
    "exam.md": "",
    "old.docx": "",
    "x.py": "",
  });
  expect(printed).toMatchInlineSnapshot(`
    "! ../notes/exam.md: a draft, because "exam" looks like an exam.
    ! ../notes/old.docx: not a lesson, because the import cannot read this format. Export it as Markdown.
    ! 3 files: "none.md" was not found in the notes, so only the text remains. Correct the address, or add the file.
        ../notes/a.md:1
        ../notes/b.md:1
        ../notes/c.md:1
    Lessons in imported/notes: 4 new. Pictures and handouts: 0.
      Published:    3
      Held back:    1, as drafts; the reasons are above
      Skipped:      1, and 1 file that no note uses (1 .py)
      Needs a look: 3
    A draft may show what its original hid, so read it first.
    To publish a draft, import again with \`--publish FILE\`, or remove "draft: true" from its copy.
    The notes do not look English. Give course.json their language, such as "language": "de".
    Next, run \`lightcone check\`, and read the pages with \`lightcone dev\`.
    "
  `);
});

test("slugs and parts get telling names", async () => {
  const names = ["raft/material/content.md", "raft/tasks.md", "paxos/tasks.md"];
  const { outline } = await imported(Object.fromEntries(names.map((name) => [`input/${name}`, ""])));
  expect(outline()).toEqual(["Paxos: paxos-tasks", "Raft: material-content raft-tasks"]);
});
