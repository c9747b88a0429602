/** Whatever in the files of a course makes a build of the site fail is reported by `course check`, in the same words. */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { loadWhole, openCourse, readRecording } from "@lightcone/mdx/load";
import { expect, onTestFinished, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";
import { formatProblem } from "../course/problem.ts";

type Files = Readonly<Record<string, string>>;

const table = (path: readonly string[] = ["a", "b"]) =>
  JSON.stringify({
    title: "A course",
    description: "Made for a test.",
    repository: "https://example.org/course",
    reportUrl: "https://example.org/report",
    parts: [
      {
        title: "Part",
        summary: "All.",
        lessons: ["a", "b"].map((slug) => ({ slug, path: `lessons/${slug}/lesson.mdx` })),
      },
    ],
    paths: [{ title: "Short", summary: "S", minutes: 9, lessons: path }],
  });
const lesson = (body = "", needs = "[]") =>
  `---\ntitle: T\nsummary: S\nobjectives: [one]\nneeds: ${needs}\n---\n${body}\n\n<Takeaways>\n\n- One.\n\n</Takeaways>\n`;

/** No lesson has cells, so nothing has to run. */
const sound: Files = {
  "course.json": table(),
  "lessons/a/lesson.mdx": lesson(),
  "lessons/b/lesson.mdx": lesson("See [the first](/lessons/a/).", "[a]"),
};
const a = (body: string, needs?: string): Files => ({ "lessons/a/lesson.mdx": lesson(body, needs) });

/** The problems of a build, and the status and output of `course check`. */
async function both(files: Files) {
  const root = await mkdtemp(join(tmpdir(), "course-"));
  onTestFinished(() => rm(root, { recursive: true }));
  for (const [path, text] of Object.entries({ ...sound, ...files })) {
    const file = join(root, "content", path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, text);
  }
  const loaded = await loadWhole(openCourse(join(root, "content")));
  const { status, printed } = await courseIn(root, ["check", "--lessons"]);
  return { problems: loaded.ok ? [] : loaded.problems, status, printed: printed.join("\n") };
}

test("a sound course has no problems", async () => {
  expect(await both({})).toEqual({
    problems: [],
    status: 0,
    printed: "✓ a  0 cells, 0 events\n✓ b  0 cells, 0 events",
  });
});

test("a broken recording is reported even if the lesson has other problems", async () => {
  const cell = "```ts cell id=sum\nconst sum: string = 2;\n```";
  const file = "lessons/a/recorded/sum.json";
  const { status, printed } = await both({ ...a(cell), [file]: "{\n<<<<<<< ours\n" });
  const reading = readRecording("{\n<<<<<<< ours\n", { file: `content/${file}`, slug: "a" });
  expect(status).toBe(1);
  expect(printed).toContain("TS2322");
  expect(printed).toContain(reading.ok ? "a problem" : formatProblem(reading.problems[0]!));
});

test("a cell that uses a foreign module or the machine gets advice that helps", async () => {
  const cell = '```ts cell id=sum\nimport { sum } from "no-such-package";\nsum([process.pid]);\n```';
  const { printed } = await both(a(cell));
  expect(printed).toContain(
    "lesson.mdx:8:21  TS2307: Cannot find module 'no-such-package'\n  A cell can import only",
  );
  expect(printed).toContain("lesson.mdx:9:6  TS2591: Cannot find name 'process'.\n  A cell has neither");
});

test.each<readonly [string, number, Files]>([
  ["unknown ids", 3, a('<Cite id="x" />, <Term id="x" /> and <Claim id="x.y">this</Claim>.')],
  ["unknown and later needs", 2, a("", "[b, x]")],
  ["unknown links", 1, a("[X](/lessons/x/)")],
  ["unknown elements and names in braces", 2, a("A <Note>set</Note> {a, b}.")],
  ["paths with wrong lessons", 1, { "course.json": table(["x"]) }],
  ["paths that lack a needed lesson", 1, { "course.json": table(["b"]) }],
  [
    "missing files",
    2,
    { "course.json": table().replace("s/b/", "s/c/"), ...a('<Exercise id="e" title="E" />') },
  ],
  [
    "mistakes in front matter and fences",
    2,
    { "lessons/a/lesson.mdx": "---\ntitle: T\n---\n\n```ts cell\n1;\n" },
  ],
  ["broken JSON", 2, { "glossary.json": "{", "claims.json": "[1]" }],
  ["a broken table of contents", 1, { "course.json": "{" }],
  ["unknown works in the further reading", 1, { "further-reading.json": '["x"]' }],
])("%s", async (_, least, files) => {
  const { problems, status, printed } = await both(files);
  expect(problems.length).toBeGreaterThanOrEqual(least);
  expect(status).toBe(1);
  for (const problem of problems) expect(printed).toContain(formatProblem(problem));
});
