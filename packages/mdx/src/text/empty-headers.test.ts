import { expect, test } from "vitest";
import { compileLesson, markdownHtml } from "../compile.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";

const table = "| | Raft |\n| --- | --- |\n| leader | yes |\n";
const head = /<td><\/td>\s*<th>Raft<\/th>/;

test("an empty cell in the head of a table is not a header in hints and labs", () => {
  expect(markdownHtml(table)).toMatch(head);
});

test.each(["lesson.mdx", "note.md"])("nor is it one in %s", { tags: "deep" }, async (file) => {
  const { lesson } = parseLesson(`---\ntitle: A\nsummary: B\n---\n\n${table}`, { slug: "a", file });
  const code = await compileLesson(lesson);
  expect(code.match(/\.th,/g)).toHaveLength(1);
  expect(code.match(/\.td,/g)).toHaveLength(3);
});
