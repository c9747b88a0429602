import { expect, test } from "vitest";
import { keyPointsHtml, leadHtml } from "./extracts.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";

const mentioned = { works: new Map(), definitions: new Map([["gst", { term: "GST" }]]) };

function read(...blocks: string[]) {
  const text = ["---\ntitle: A\nsummary: B\n---", ...blocks].join("\n\n");
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a", files: {} });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

test.each([
  ["<Takeaways>", "</Takeaways>"],
  ["## Takeaways", "## More"],
])("the key points follow %s", (start, end) => {
  const lesson = read("Before.", start, 'Await <Term id="gst" />.<Sidenote>Aside.</Sidenote>', end, "After.");
  expect(keyPointsHtml(lesson, mentioned)).toBe("<p>Await GST.</p>");
});

test("a question has the text before it in its section, and what its author says about the review", () => {
  const quiz = '<Quiz id="q" context="A leads." review={false}>\n\nWho?\n\n- [x] A\n- [ ] B\n\n</Quiz>';
  const lesson = read("Earlier.", "## Votes", "B votes.", quiz, "A wins.");
  expect(leadHtml(lesson, "q", mentioned)).toBe("<p>B votes.</p>");
  expect(lesson.questions).toMatchObject([{ context: "A leads.", needsLesson: true }]);
});
