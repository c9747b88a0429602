import { renameSync, rmSync, symlinkSync } from "node:fs";
import { loadWhole, openCourse } from "@lightcone/mdx/load";
import { expect, test } from "vitest";
import { notesWith } from "../../test/notes.ts";

const pages = (...names: string[]) => Object.fromEntries(names.map((name) => [name, "Text."]));
const table = "../course/course.json";
const copies = "../course/imported/notes";

test("imported notes load without a warning, and the originals stay as they are", async () => {
  const notes = notesWith({
    "a b.qmd": Buffer.from(
      "\uFEFF# É\r\n\r\n[Next](c.html#uber) ![Ring](<.gitbook/assets/r (1).png>)",
      "utf16le",
    ),
    "c.mdx": "# C\n\n## Über\n\n> [!faq]- Why?\n> $\\R$\n\n%%exam%%",
    ".gitbook/assets/r (1).png": "picture",
  });
  const before = notes.everythingIn(".");
  expect(await notes.import()).toEqual({
    status: 0,
    printed: expect.stringMatching(/^Lessons .* 2 new\. Pictures and handouts: 1/),
  });
  expect(await loadWhole(openCourse(notes.pathOf("../course")))).toMatchObject({
    ok: true,
    value: { texts: [{}, { title: "É", warnings: [], published: [{}] }, { title: "C", warnings: [] }] },
  });
  expect(notes.copy("a b.md")).toContain("[Next](c.md#über)");
  expect(notes.everythingIn(".")).toBe(before);
});

test.each([
  [pages("10-a.md", "2-b.MD", "README.md"), ["Notes: notes b a"]],
  [
    pages("1.md", "2PC.md", "Часы.md", "共识.md", "_.md"),
    ["Notes: lesson lesson-1 lesson-2pc chasy gong-shi"],
  ],
  [pages("x/start.md", "x/start.qmd", "y/index.md"), ["X: x-start start-2", "Y: y"]],
  [{ ...pages("a.md"), "b.md": "---\nsidebar_position: 1\n---" }, ["Notes: b a"]],
  [
    { ...pages("docs/a.md", "docs/b.md"), "mkdocs.yml": "nav:\n- Time:\n  - B: b.md\n  - a.md" },
    ["Time: b a"],
  ],
  [{ ...pages("a.md", "b.md"), "SUMMARY.md": "* [Time](b.md)\n  * [A](a.md)" }, ["Time: b a"]],
  [
    { ...pages("a.md", "b.md"), "_toc.yml": "parts:\n- caption: Time\n  chapters: [file: b, glob: a*]" },
    ["Time: b a"],
  ],
  [
    { ...pages("a.qmd", "b.qmd"), "_quarto.yml": "book:\n  title: Time\n  chapters: [b.qmd, a.qmd]" },
    ["Time: b a"],
  ],
])("orders and names the lessons of %j", async (files, outline) => {
  const notes = notesWith(files);
  await notes.import();
  expect(notes.outline()).toEqual(outline);
});

test("a second import updates and adds lessons, but keeps edits, slugs and removals", async () => {
  const notes = notesWith(pages("b.md", "d.md", "e.md", "f.md", "g.md"));
  await notes.import();
  const first = notes.everythingIn("../course");
  await notes.import();
  expect(notes.everythingIn("../course")).toBe(first);

  notes.write({
    ...pages("a.md", "c.md", "c2.md"),
    "b.md": "Newer.",
    "d.md": "Newer.",
    [`${copies}/b.md`]: "Text.\r\n",
    [`${copies}/d.md`]: "Mine.",
    [table]: notes
      .read(table)
      .replace(/.*"e".*\n/, "")
      .replace('"f"', '"renamed"'),
  });
  rmSync(notes.pathOf("g.md"));
  await notes.import();
  const { printed } = await notes.import();
  expect([notes.copy("b.md"), notes.copy("d.md")]).toEqual(["Newer.\n", "Mine."]);
  expect(notes.outline()).toEqual(["Notes: a b c c2 d renamed g"]);
  expect(printed).toMatch(/d\.md was edited[^]*e\.md: its lesson was removed[^]*g\.md: its original/);
});

test("a moved folder is recognized, and another folder of the same name is not taken for it", async () => {
  const notes = notesWith({ ...pages("one/x/a.md"), "two/x/a.md": "Other." });
  await notes.import("../notes/one/x");
  renameSync(notes.pathOf("one"), notes.pathOf("moved"));
  expect((await notes.import("../notes/moved/x")).printed).toContain("imported/x: 1 unchanged");
  expect((await notes.import("../notes/two/x")).printed).toContain("imported/x-2: 1 new");
});

test("course.json keeps its layout", async () => {
  const notes = notesWith(pages("a.md"));
  const before = notes.read(table).replaceAll("  ", "\t").replaceAll("\n", "\r\n");
  notes.write({ [table]: before });
  await notes.import();
  expect(notes.read(table).replace(/,\r\n\t\t\{\r\n\t\t\t"title": "Notes"[^]*\n\t\t\}/, "")).toBe(before);
  expect(notes.outline()).toEqual(["Notes: a"]);
});

test("private, unused and outside files are not copied", { tags: "posix" }, async () => {
  const secrets = [
    "../outside.md",
    "../outside.txt",
    ".env",
    "unused.pdf",
    "key.png",
    "excluded.md",
    "ignored.md",
  ];
  const notes = notesWith({
    ...Object.fromEntries(secrets.map((name) => [name, "SECRET"])),
    "_config.yml": "exclude: [excluded.md]",
    ".gitignore": "ignored.md",
    "a.md": `%%Todo\n# SECRET\n![](key.png)\n%%\n[a](../outside.txt) [b](.env) [c](link.txt) ![[excluded]] ![[ignored]]
{% include ../../outside.txt %} {% include_relative ../outside.md %}`,
  });
  symlinkSync(notes.pathOf("../outside.txt"), notes.pathOf("link.txt"));
  symlinkSync(notes.pathOf("."), notes.pathOf("loop"));
  expect((await notes.import()).printed).toMatch(/link\.txt: this symbolic link[^]*loop: this symbolic link/);
  expect(notes.outline()).toEqual(["Notes: a"]);
  expect(notes.everythingIn("../course")).not.toContain("SECRET");
});

test.each([
  ["exam.md", "---\ntitle: Exam: SECRET\npublished: false\n---\n", {}],
  ["exam.md", "---\ndraft: true\n---\n", {}],
  ["exam.md", "+++\ndraft = true\n+++\n", {}],
  ["private/exam.md", "", {}],
  ["keys/exam.md", "", { "keys/_metadata.yml": "draft: true" }],
  ["keys/exam.md", "", { "_config.yml": "defaults:\n- scope: {path: keys}\n  values: {published: false}" }],
  ["_keys/exam.md", "", { "_config.yml": "collections: {keys: {output: false}}" }],
  ["exam.md", "", { "SUMMARY.md": "* [A](a.md)\n<!--\n* [E](exam.md)\n-->" }],
  ["exam.md", "", { "mkdocs.yml": "draft_docs: exam.md" }],
])("%s with %j and %j is a draft that no other page shows", async (name, head, settings) => {
  const notes = notesWith({ [name]: `${head}# SECRET`, "a.md": "![[exam]]", ...settings });
  await notes.import();
  expect(notes.copy(name)).toMatch(/^---\n(.*\n)?draft: true\n---/);
  expect(notes.copy("a.md") + notes.read(table)).not.toContain("SECRET");
});

test.each(["..", "mine"])(
  "the folder %s, around or inside the course, gives only its notes",
  async (folder) => {
    const notes = notesWith(pages("a.md", "../course/mine/a.md"));
    await notes.import(folder);
    await notes.import(folder);
    expect(notes.outline()).toEqual([expect.stringMatching(/: a$/)]);
  },
);

test("a subfolder gets the pictures and the macros of its site", async () => {
  const notes = notesWith({
    "../_config.yml": "",
    "../_layouts/page.html": String.raw`Macros: { E: ["\\mathbb{E}[#1]", 1], unused: "u" }`,
    "../img/r.png": "picture",
    "a.md": "![R](/img/r.png) $$\\E{x}$$",
  });
  await notes.import();
  expect(notes.copy("a.md")).toContain(
    "$$\n\\gdef\\E#1{\\mathbb{E}[#1]}\n$$\n\n![R](shared/img/r.png) $\\E{x}$",
  );
  expect(notes.copy("shared/img/r.png")).toBe("picture");
});

test("an unreadable note is reported, and the others are imported", async () => {
  const notes = notesWith({
    "a.md": Buffer.from("\nCafé", "latin1"),
    "b.md": "x".repeat(2_000_001),
    "c.md": "",
    "d.md": "> ".repeat(200),
  });
  expect(await notes.import()).toEqual({
    status: 1,
    printed: expect.stringMatching(/a\.md:2 .*UTF-8[^]*b\.md: .*2 MB[^]*d\.md: .*100 levels/),
  });
  expect(notes.outline()).toEqual(["Notes: c"]);
});

test.each([
  [".", "is the course itself"],
  ["start.md", "is not a folder"],
  ["../notes/empty", "has no notes"],
  ["../notes/broken", "mkdocs.yml:1 is not valid YAML"],
])("refuses %s, and changes nothing", async (folder, message) => {
  const notes = notesWith({ ...pages("empty/a.txt", "broken/a.md"), "broken/mkdocs.yml": "a: b: c" });
  const before = notes.everythingIn("..");
  expect(await notes.import(folder)).toEqual({ status: 2, printed: expect.stringContaining(message) });
  expect(notes.everythingIn("..")).toBe(before);
});
