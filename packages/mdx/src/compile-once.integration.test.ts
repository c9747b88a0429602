import { expect, test, vi } from "vitest";
import { compileLesson } from "./compile.ts";
import { loadHighlighter } from "./render/highlighter.ts";
import { parseLesson } from "./lesson/parse-lesson.ts";

function lessonWith(body: string) {
  const text = `---\ntitle: A\nsummary: B\nobjectives: [c]\n---\n${body}`;
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

test("a lesson is compiled again only with other settings", async () => {
  const lesson = lessonWith("```ts cell id=one\n1;\n```");
  const { children } = lesson.tree;
  const readTree = vi.fn(() => children);
  Object.defineProperty(lesson.tree, "children", { get: readTree });
  const code = await compileLesson(lesson);
  expect(await compileLesson({ ...lesson })).toBe(code);
  expect(readTree).toHaveBeenCalledOnce();
  expect(await compileLesson(lesson, { figures: ["one"] })).not.toBe(code);
});

test("after an edit, only changed blocks of code are highlighted", async () => {
  const highlight = vi.spyOn(await loadHighlighter(), "codeToHtml");
  await compileLesson(lessonWith("```js\nstays\n```\n\n```js\nbefore\n```"));
  await compileLesson(lessonWith("```js\nstays\n```\n\n```js\nafter\n```\n\n```json\nstays\n```"));
  expect(highlight.mock.calls.map(([code]) => code)).toEqual(["stays", "before", "after", "stays"]);
});
