import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { notebook } from "@lightcone/notebook";
import { afterAll, expect, test, vi } from "vitest";
import { checkLesson } from "./lesson.ts";
import { openCourseAt } from "./load.ts";
import { openMemory } from "./memory/memory.ts";
import { openLessonCheck } from "./passed-lessons.ts";

vi.mock("./lesson.ts", () => ({ checkLesson: vi.fn() }));

const root = mkdtempSync(join(tmpdir(), "passed-"));
afterAll(() => rmSync(root, { recursive: true }));

function write(path: string, text: string) {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}
const entry = { slug: "a", path: "a/lesson.mdx" };
const table = (title: string) =>
  JSON.stringify({ title, description: "D", parts: [{ title: "P", summary: "S", lessons: [entry] }] });
const lesson = (text: string) => `---\ntitle: A\nsummary: S\nobjectives: [one]\n---\n\n${text}\n`;

/** Whether a new call of the command examines the lesson. */
async function isExamined({ code = "1", again = false, ok = true } = {}) {
  const examine = vi.mocked(checkLesson).mockReset();
  examine.mockImplementation(async ({ typeCheck }) => {
    typeCheck(notebook([{ id: "cell", source: 'import type { Size } from "./size.ts";' }]), root);
    return ok ? { ok, results: [] } : { ok, problems: [] };
  });
  const memory = openMemory(join(root, "memory"), { thread: code });
  const bench = { root, course: openCourseAt(root), typeCheck: () => [], stallSeconds: 60, memory, again };
  await (
    await openLessonCheck(bench)
  )({ ...entry, formerSlugs: [] });
  return examine.mock.calls.length > 0;
}

test("a lesson that has passed is examined again only if something that it depends on has changed", async () => {
  write("course.json", table("One"));
  write("a/lesson.mdx", lesson("One."));
  const changes = [
    ["a/recorded/cell.json", "1"],
    ["a/recorded/cell.json", "2"],
    ["a/recorded/exercises/left-over.json", "1"],
    ["a/lesson.mdx", lesson("Two.")],
    ["course.json", table("Two")],
    ["size.ts", "export type Size = number;"],
  ] as const;
  for (const [path, text] of changes) {
    write(path, text);
    expect([await isExamined({ ok: false }), await isExamined(), await isExamined()], path).toEqual([
      true,
      true,
      false,
    ]);
  }
  expect([await isExamined({ again: true }), await isExamined({ code: "2" })]).toEqual([true, true]);
});
