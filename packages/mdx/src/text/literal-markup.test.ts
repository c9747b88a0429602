import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";

function warningsOf(text: string, file = "lesson.mdx") {
  const reading = parseLesson(text, { file, slug: "clocks" });
  if (!reading.ok) throw new Error(reading.problems[0]!.message);
  return (reading.lesson.warnings ?? []).map(
    (one) => `${one.line}:${one.column} ${one.message} — ${one.hint}`,
  );
}

const everywhere = (text: string) =>
  `---\ntitle: A ${text}\nsummary: A ${text}\nobjectives:\n  - A ${text}\n---\n`;

test("a formula in a title gets a warning with its plain form", () => {
  expect(warningsOf("---\ntitle: The detector $\\Diamond P$\nsummary: S\n---\n")).toEqual([
    "2:21 `title` is plain text, so readers see `$\\Diamond P$` as it is written — Write words, or characters such as `◊P`.",
  ]);
});

test.each([
  "$2f+1$",
  "\\(n\\)",
  "`send`",
  "**b**",
  "*c*",
  "_d_",
  "[a](/b)",
  "[@flp85]",
  "<em>a</em>",
  "&amp;",
])("%s gets a warning in the title, the summary and an objective", (text) => {
  expect(warningsOf(everywhere(text)).map((one) => one.split(" ")[0])).toEqual(["2:10", "3:12", "5:7"]);
});

test.each([
  "$5 and $10",
  "$5-$10",
  "5$ or 6$",
  "US$5, A$7",
  "2*n*3",
  "A* or B*",
  "a_b_c",
  "__proto__",
  "Set<T>",
  "R&D; Q&A",
])("%s is plain text", (text) => expect(warningsOf(everywhere(text))).toEqual([]));

test("a note gets the warning for its front matter, but not for its heading", () => {
  expect(warningsOf("---\nsummary: On $n$\n---\n", "note.md")).toHaveLength(1);
  expect(warningsOf("# On $n$\n", "note.md")).toEqual([]);
});
