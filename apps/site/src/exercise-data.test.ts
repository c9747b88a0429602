import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { course } from "./content.ts";
import { exerciseData } from "./exercise-data.ts";

async function lessonWith(attribute: string, assignments?: readonly object[], more = {}) {
  const folder = mkdtempSync(join(tmpdir(), "explained-"));
  vi.stubEnv("LIGHTCONE_COURSE", folder);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  const parts = [{ title: "P", summary: "S", lessons: [{ slug: "a", path: "a.mdx" }] }];
  const files = {
    "course.json": JSON.stringify({ title: "T", description: "D", parts, assignments }),
    "a.mdx": `---\ntitle: T\nsummary: S\n---\n\n<Exercise id="e" title="E" ${attribute}>\n\nSolve it.\n\n</Exercise>\n`,
    "exercises/e/start.ts": "1;",
    "exercises/e/solution.ts": "2;",
    "exercises/e/test.ts": "3;",
    "exercises/e/explanation.md": "A secret.",
    ...more,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return (await course()).parts[0]!.lessons[0]!;
}

test.each([
  ["an ungraded exercise has its", "", true],
  ["a graded exercise has no", "graded", false],
])("the page of %s explanation", async (_, attribute, isPublished) => {
  const lesson = await lessonWith(attribute);
  const data = await exerciseData(lesson, lesson.exercises[0]!);
  expect(JSON.stringify(data).includes("A secret.")).toBe(isPublished);
});

test("an assigned exercise in an embed first sends the student to the course", async () => {
  const lesson = await lessonWith("", [{ id: "one", title: "One", exercises: { "a/e": 1 } }]);
  const note = async (isEmbedded: boolean) =>
    (await exerciseData(lesson, lesson.exercises[0]!, { isEmbedded })).gradedNote;
  expect(await note(true)).toContain("“Open in the course” below. Then hand in");
  expect(await note(false)).toContain("no solution. Hand in");
});

async function publishWith(recorded: object) {
  const lesson = await lessonWith("graded", undefined, {
    "exercises/e/wrong-secret-a.ts": "/** Ask again. */\n'secret';",
    "exercises/e/wrong-secret-b.ts": "/** @like wrong-secret-a */\n'secret';",
    "exercises/e/wrong-secret-c.ts": "/** @evidence */\n'secret';",
    "exercises/e/wrong-secret-d.ts": "/** Only the secret test refutes it. */\n'secret';",
    "recorded/exercises/e.json": JSON.stringify({
      solution: "",
      wrong: { "secret-a": '["check 1"]' },
      ...recorded,
    }),
  });
  return exerciseData(lesson, lesson.exercises[0]!);
}

test("a page has the patterns of each mistake, but neither names nor code of wrong answers", async () => {
  const probes = [{ data: { play: {} } }];
  const data = await publishWith({
    version: 4,
    probes,
    patterns: { "secret-a": "a", "secret-b": "b", "secret-c": "c" },
  });
  expect(data.probes).toEqual(probes);
  expect(data.wrong).toEqual([
    { reason: '["check 1"]', patterns: ["a", "b"], feedbackHtml: expect.stringContaining("Ask again.") },
    { reason: "", patterns: ["c"], feedbackHtml: "" },
  ]);
  expect(JSON.stringify(data)).not.toContain("secret");
});

test("a recording without patterns keeps its feedback", async () => {
  const data = await publishWith({ version: 2 });
  expect(data).not.toHaveProperty("probes");
  expect(data.wrong).toEqual([
    { reason: '["check 1"]', feedbackHtml: expect.stringContaining("Ask again.") },
  ]);
});
