import { getMDXComponent } from "mdx-bundler/client/index.js";
import { createElement, type ReactNode } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { compileLesson } from "../compile.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";
import { gap, passagesOf } from "./passages.ts";

/** The lines begin at line 5. */
function read(...lines: readonly string[]) {
  const text = ["---", "title: A", "summary: B", "---", ...lines].join("\n");
  const reading = parseLesson(text, { file: "lesson.mdx", slug: "a" });
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

const cell = (title: string, code = "1;") => [`~~~ts cell id=a title="${title}"`, code, "~~~"];
const typeset = expect.stringContaining('class="katex"');

test("a question shows its formulas and code, and the search gets plain text", async () => {
  const lesson = read('<Question ask="Is <b> \\(2\\Delta\\) enough for `a<b`?">Yes.</Question>');
  const Text = getMDXComponent(await compileLesson(lesson));
  const Question = ({ ask }: { ask: ReactNode }) => ask;
  expect(renderToStaticMarkup(createElement(Text, { components: { Question } }))).toMatch(
    /Is &lt;b&gt; <span class="katex">.* enough for <code translate="no">a&lt;b<\/code>\?/,
  );
  expect(passagesOf(lesson, () => "")[0]!.text).toBe(`Is <b> ${gap}2Δ${gap} enough for a<b?`);
});

test("titles and labels get plain text and HTML, with the macros of the lesson", () => {
  const lesson = read(
    "$\\newcommand{\\bound}{\\Delta}$",
    "",
    '<Slider name="d" label="Bound $\\bound$" unit="$\\mu$s" min={0} max={9} value={1} />',
    "",
    ...cell("After $2\\bound$", "d;"),
  );
  expect(lesson.inputs).toMatchObject([{ label: "Bound Δ", labelHtml: typeset, unit: "μs" }]);
  expect(lesson.cells).toMatchObject([{ title: "After 2Δ", titleHtml: typeset }]);
  expect(lesson.warnings).toBeUndefined();
});

test.each([
  [String.raw`\(\Delta\)`, "Δ"],
  [String.raw`$\\Delta$`, "Δ"],
  [String.raw`$\frac{n+1}{2}$ in $n \log n$`, "(n+1)/2 in n log n"],
  [String.raw`\$a\$`, "$a$"],
  [String.raw`\"a\_b\" in C:\\d`, '"a_b" in C:\\d'],
])("the title %s of a cell reads %s", (written, title) => {
  expect(read(...cell(written)).cells[0]!.title).toBe(title);
});

test("prices stay as they are", () => {
  const lesson = read('<Question ask="$5 or $6?">Five.</Question>', "", ...cell("$5-$6"));
  expect(passagesOf(lesson, () => "")[0]!.text).toBe("$5 or $6?");
  expect(lesson.cells[0]).not.toHaveProperty("titleHtml");
});

test("a formula that cannot be shown stays text, and is reported with its line", () => {
  const lesson = read(
    "<Question",
    '  ask="Why',
    '  $\\nope$?">',
    "Yes.",
    "</Question>",
    "",
    '<Choice name="c" label="C" options={["$n$", "m"]} value="m" />',
    "",
    ...cell("Of $x^$", "c;"),
  );
  expect(lesson.cells[0]!.title).toBe("Of $x^$");
  expect(lesson.warnings!.map(({ line, message }) => `${line} ${message}`)).toEqual([
    "7 KaTeX cannot typeset a formula in `ask`, so the page shows it as text: Undefined control sequence: \\nope",
    "11 the options of `Choice` cannot show formulas",
    "13 KaTeX cannot typeset a formula in `title`, so the page shows it as text: Expected group after '^'",
  ]);
});
