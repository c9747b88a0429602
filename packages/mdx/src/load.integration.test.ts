import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { courseProblems, loadWhole, openCourse } from "./load.ts";
import { workIn } from "./bibliography/work-in.ts";
import { compileLesson, markdownHtml } from "./compile.ts";

const table = (slugs: readonly string[], paths: readonly object[] = []) =>
  JSON.stringify({
    title: "A course",
    description: "Made for a test.",
    repository: "https://example.org/course",
    reportUrl: "https://example.org/report",
    parts: [
      {
        title: "Part",
        summary: "All.",
        lessons: slugs.map((slug) => ({ slug, path: `lessons/${slug}/lesson.mdx` })),
      },
    ],
    paths,
  });
const lesson = (body = "", needs = "[]") =>
  `---\ntitle: T\nsummary: S\nobjectives: [one]\nneeds: ${needs}\n---\n${body}\n`;

async function folderWith(files: Readonly<Record<string, string>>): Promise<string> {
  const folder = join(await mkdtemp(join(tmpdir(), "course-")), "my-course");
  onTestFinished(() => rm(dirname(folder), { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), text);
  }
  return folder;
}

/** All problems of a course, one per line. */
async function problemsOf(files: Readonly<Record<string, string>>): Promise<string[]> {
  const loaded = await loadWhole(openCourse(await folderWith(files)));
  return loaded.ok ? [] : loaded.problems.map((p) => `${p.file}:${p.line}:${p.column} ${p.message}`);
}

test("a course needs only its table of contents and its lessons", async () => {
  const folder = await folderWith({ "course.json": table(["a"]), "lessons/a/lesson.mdx": lesson("Text.") });
  expect(await loadWhole(openCourse(`${folder}/`))).toMatchObject({
    ok: true,
    value: { texts: [{ slug: "a", file: "my-course/lessons/a/lesson.mdx" }], references: { works: [] } },
  });
});

test("all problems of a course are reported at once, without those that follow from an unreadable lesson", async () => {
  const path = { title: "Short", summary: "S", minutes: 9, lessons: ["a", "b", "x"] };
  expect(
    await problemsOf({
      "course.json": table(["a", "b", "c"], [path]),
      "lessons/a/lesson.mdx": lesson('<Cite id="none" />, [B](/lessons/b/), [D](/lessons/d/)', "[c]"),
      "lessons/c/lesson.mdx": lesson("{x}", "[b]"),
      "glossary.json": '{ "node": { "term": "node", "definition": "One.", "source": "none" } }',
      "further-reading.json": '["none"]',
    }),
  ).toEqual([
    'my-course/course.json:1:245 there is no file "lessons/b/lesson.mdx" in the folder of course.json',
    "my-course/lessons/c/lesson.mdx:7:1 MDX reads text in braces as code, and `x` is not defined",
    "my-course/lessons/a/lesson.mdx:7:1 there is no work `none`",
    "my-course/lessons/a/lesson.mdx:5:9 the lesson needs `c`, which comes later",
    "my-course/lessons/a/lesson.mdx:7:39 this link leads to a lesson `d`, which does not exist",
    'my-course/course.json:1:393 the path "Short" has `x`, which is not a lesson of the course',
    "my-course/glossary.json:1:51 the source of `node` is `none`, which is not in the bibliography",
    "my-course/further-reading.json:1:2 `none` is not in the bibliography",
  ]);
});

test("if a shared file cannot be read, only that is reported", async () => {
  const files = { "course.json": table(["a"]), "lessons/a/lesson.mdx": lesson('<Cite id="flp85" />') };
  expect(await problemsOf({ ...files, "bibliography.json": "{", "further-reading.json": "{}" })).toEqual([
    expect.stringMatching(/^my-course\/bibliography\.json:1:\d+ this is not JSON/),
    "my-course/further-reading.json:1:1 the key `works` is missing",
  ]);
});

test("files that editors and systems leave in an exercise are ignored, and others are not", async () => {
  const exercise = '<Exercise id="one" title="One">\n\nTask.\n\n</Exercise>';
  const own = ["start.ts", "solution.ts", "test.ts"].map((name) => [`lessons/a/exercises/one/${name}`, ""]);
  const files = {
    "course.json": table(["a"]),
    "lessons/a/lesson.mdx": lesson(exercise),
    ...Object.fromEntries(own),
    "lessons/a/exercises/.DS_Store": "",
    "lessons/a/exercises/one/.start.ts.swp": "",
    "lessons/a/exercises/one/start.ts~": "",
  };
  expect(await problemsOf(files)).toEqual([]);
  expect(await problemsOf({ ...files, "lessons/a/exercises/one/notes.txt": "" })).toEqual([
    "my-course/lessons/a/exercises/one/notes.txt:1:1 the exercise `one` does not use the file notes.txt",
  ]);
});

test("a reader keeps what it has read, and a new one sees later changes", async () => {
  const folder = await folderWith({ "course.json": table(["a"]), "lessons/a/lesson.mdx": lesson("Old.") });
  const entry = { slug: "a", path: "lessons/a/lesson.mdx" };
  const reader = openCourse(folder);
  const before = await reader.lesson(entry);
  await writeFile(join(folder, entry.path), lesson("New."));
  expect(await reader.lesson(entry)).toBe(before);
  expect(await openCourse(folder).lesson(entry)).toMatchObject({ value: { body: "New.\n" } });
});

test("a picture must exist", async () => {
  const files = { "course.json": table(["a"]), "lessons/a/lesson.mdx": lesson("![A ring](my%20ring.png)") };
  expect(await problemsOf(files)).toEqual([
    "my-course/lessons/a/lesson.mdx:7:1 there is no picture `my ring.png`",
  ]);
  expect(await problemsOf({ ...files, "lessons/a/my ring.png": "" })).toEqual([]);
});

test("messages name files from the folder that the caller chooses", async () => {
  const folder = await folderWith({ "course.json": table(["a"]), "lessons/a/lesson.mdx": lesson("{x}") });
  for (const [shownAs, file] of [
    ["", "lessons/a/lesson.mdx"],
    ["../b", "../b/lessons/a/lesson.mdx"],
  ] as const) {
    const reader = openCourse(folder, undefined, shownAs);
    expect(await reader.lesson({ slug: "a", path: "lessons/a/lesson.mdx" })).toMatchObject({
      problems: [{ file }],
    });
    expect(reader.pathOf(file)).toBe(join(folder, "lessons/a/lesson.mdx"));
  }
});

const courseIn = (language: string, body = "") => ({
  "course.json": JSON.stringify({ ...JSON.parse(table(["a"])), language }),
  "lessons/a/lesson.mdx": lesson(body),
});

test.each([
  [{ de: { drill: { variant: "{nummer}" } } }, "4:7 `{nummer}` is not a placeholder of `drill.variant`"],
  [{ de: { drill: { variant: "{number" } } }, "4:7 a `{` in `drill.variant` is doubled, or has no partner"],
  [{ de: { drill: { check: " " } } }, "4:7 `de.drill.check` cannot be"],
  [{ de: { drill: { check: { other: "x" } } } }, "4:7 `de.drill.check` must be text"],
  [{ de: { exam: { points: { one: "x" } } } }, "4:7 `de.exam.points` has the wrong form"],
  [{ drill: { check: "x" } }, "2:3 `drill` cannot be a key"],
  [{ fr: {} }, "2:3 neither the course nor a lesson has the language `fr`"],
])("the translations %j are refused", async (own, problem) => {
  const json = JSON.stringify({ ...own, $schema: "./.lightcone/translations.schema.json" }, null, 2);
  const files = { ...courseIn("de"), "translations.json": json };
  expect(await problemsOf(files)).toEqual([expect.stringContaining(`translations.json:${problem}`)]);
});

test.each(['["Knoten"]', '{ "de": '])("the translations %s are refused", async (json) => {
  expect(await problemsOf({ ...courseIn("de"), "translations.json": json })).toHaveLength(1);
});

test.each([
  ["de", { de: { greeting: "Hallo" } }, [/ignores 1 unknown key: `greeting`/]],
  ["fr-CA", { fr: { scene: { youWin: "Gagné." } } }, [/`fr-CA` lacks [\d,]+ of [\d,]+ messages/]],
  ["fr", { fr: { drill: { check: "Vérifier" } } }, [/`fr` lacks/]],
  ["de", { de: { scene: { youWin: "Gewonnen." } } }, []],
])(
  "a course in %s loads with the translations %j, and warns if they have no effect",
  async (language, own, warnings) => {
    const reader = openCourse(
      await folderWith({ ...courseIn(language), "translations.json": JSON.stringify(own) }),
    );
    const { course, texts, references } = (await loadWhole(reader)).value;
    expect(courseProblems(course, texts, references, reader.nameOf)).toMatchObject(
      warnings.map((pattern) => ({ severity: "warning", message: expect.stringMatching(pattern) })),
    );
  },
);

test.each([
  ["en", "Theorem 1", /Theorem 1.*NOTE.*Footnotes/s, ["Ash and Ibis", "Ash and others"]],
  ["es", "Teorema 1", /Teorema 1.*NOTA.*Notas al pie/s, ["Ash e Ibis", "Ash et al."]],
  [
    "fr",
    '<span lang="en" dir="ltr">Theorem 1</span>',
    /lang: ?"en".*Theorem 1/s,
    ["Ash et Ibis", "Ash et al."],
  ],
])("the boxes and citations of a lesson follow the language %s", async (language, link, page, cited) => {
  const work = (...authors: string[]) => ({ authors, title: "T", venue: "V", year: 2000 });
  const folder = await folderWith({
    ...courseIn(language, "> [!THEOREM #t]\n> So.\n\n> [!NOTE]\n> So.[^a]\n\n[^a]: So.\n\n#### On [](#t)"),
    "bibliography.json": JSON.stringify({ a: work("Ash", "Ibis"), b: work("Ash", "B", "C", "D") }),
  });
  const { texts, references } = (await loadWhole(openCourse(folder))).value;
  expect(markdownHtml("[](#t)", texts[0])).toBe(`<p><a href="#t">${link}</a></p>`);
  expect(texts[0]).toMatchObject({ numbers: [], anchors: expect.arrayContaining(["on-theorem-1"]) });
  expect(await compileLesson(texts[0])).toMatch(page);
  expect(references.works.map((each) => workIn(texts[0].translation, each).by)).toEqual(cited);
});
