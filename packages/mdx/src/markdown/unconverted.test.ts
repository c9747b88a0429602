import { expect, test } from "vitest";
import { parseLesson } from "../lesson/parse-lesson.ts";

function warningsOf(text: string) {
  const reading = parseLesson(`---\ntitle: T\n---\n\n~~~\ncode\n~~~\n\n${text}\n`, {
    file: "a.md",
    slug: "a",
  });
  if (!reading.ok) throw new Error(reading.problems[0]!.message);
  return reading.lesson.warnings?.map(({ line, message }) => `${line} ${message}`);
}

test.each([
  ["does not fold", '??? question "Why?"\n    Because.'],
  ["does not fold", "> [!faq]- Why?\n> Because."],
  ["does not fold", '::: {.callout-tip collapse="true"}\nBecause.\n:::'],
  ["does not fold", "```{dropdown} Why?\nBecause.\n```"],
  ["does not fold", "```{hint}\n:class: dropdown\nBecause.\n```"],
])("warns with '%s' about %j, unless it is in code or in a comment", (words, text) => {
  expect(warningsOf(text)).toEqual([expect.stringMatching(`^9 .*${words}`)]);
  expect(warningsOf(`~~~md\n${text}\n~~~`)).toEqual([]);
  expect(warningsOf(`<!--\n${text}\n-->`)).toEqual([]);
});

test("a comment of MDX is refused, because Markdown would show it", () => {
  expect(() => warningsOf("Final. {/* Ask this in the exam. */}")).toThrow("private comment");
});

test("ordinary punctuation gives no warning", () => {
  expect(warningsOf("Why??? It is 100%% sure, and `a %% b %% c` is R.\n\n???")).toEqual([]);
});
