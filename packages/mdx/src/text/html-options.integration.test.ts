import { expect, test } from "vitest";
import { rendered } from "../../test/rendered.ts";
import { markdownHtml } from "../exercises/markdown-html.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";

function lessonOf(text: string, file: string) {
  const reading = parseLesson(`---\ntitle: Call\nsummary: A call.\n---\n\n${text}`, { file, slug: "call" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

test.each([
  ["[Call](tel:112)", 'href="tel:112"'],
  ["[Files](ftp://example.org/a)", 'href="ftp://example.org/a"'],
  ["![A dot](data:image/png;base64,AAAA)", 'src="data:image/png;base64,AAAA"'],
])("%s keeps its address in a lesson, a note and a hint", async (text, attribute) => {
  expect(await rendered(lessonOf(text, "call/lesson.mdx"))).toContain(attribute);
  expect(await rendered(lessonOf(text, "call.md"))).toContain(attribute);
  expect(markdownHtml(text)).toContain(attribute);
});
