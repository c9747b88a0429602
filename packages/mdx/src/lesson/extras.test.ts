import { expect, test } from "vitest";
import { courseProblems } from "../course/course-problems.ts";
import { notebookOfLesson } from "../notebook/from-lesson.ts";
import { parseText } from "../notebook/parse-text.ts";
import { textElements } from "../text/element-names.ts";
import { parseLesson } from "./parse-lesson.ts";

const files = {
  "exercises/double/start.ts": "const double = 0;",
  "exercises/double/solution.ts": "const double = 2;",
  "exercises/double/test.ts": "double;",
};

/** The first block is in line 6. */
const read = (blocks: readonly string[], given = {}) =>
  parseLesson(["---\ntitle: T\nsummary: S\n---", ...blocks].join("\n\n"), {
    file: "lesson.mdx",
    slug: "t",
    elements: textElements,
    files: given,
  });

const points = (tag = "<Takeaways ends>") => `${tag}\n\n- One.\n\n</Takeaways>`;
const minutesOfText = (minutes: number) => "word ".repeat(230 * minutes - 20);
const cell = (id: string) => `\`\`\`ts cell id=${id}\n1;\n\`\`\``;

function lessonWith(tag: string) {
  const before = ["## Early", cell("first"), minutesOfText(2)];
  const exercise = '<Exercise id="double" title="Double">\n\nDouble it.\n\n</Exercise>';
  const after = ["## Late", "### Later", cell("second"), exercise, minutesOfText(3)];
  const reading = read([...before, points(tag), ...after], files);
  if (!reading.ok) throw new Error(JSON.stringify(reading.problems));
  return reading.lesson;
}

test("a lesson that ends at its key points keeps its later parts, and names them as extras", () => {
  const { readingMinutes, extras, cells, exercises } = lessonWith("<Takeaways ends>");
  expect(readingMinutes).toBe(3);
  expect(extras).toMatchObject({ headings: ["late", "later"], cells: ["second"], exercises: ["double"] });
  expect([...cells, ...exercises].map(({ id }) => id)).toEqual(["first", "second", "double"]);
  expect(readingMinutes + extras!.readingMinutes).toBe(lessonWith("<Takeaways>").readingMinutes);
});

test("text after ordinary key points is part of the lesson", () => {
  const lesson = lessonWith("<Takeaways>");
  expect(lesson.readingMinutes).toBe(6);
  expect(lesson).not.toHaveProperty("extras");
});

test("key points on one line can end a lesson, and the extras can have their own", () => {
  const reading = read(["<Takeaways ends>One.</Takeaways>", "## More", points("<Takeaways>")]);
  expect(reading).toMatchObject({ ok: true, lesson: { extras: { headings: ["more"] } } });
});

test("without extras, `ends` gets a warning and changes nothing", () => {
  const { lesson } = read(["Text.[^a]", points(), "[^a]: A footnote."]);
  expect(lesson).not.toHaveProperty("extras");
  expect(lesson.warnings).toMatchObject([{ line: 8, message: expect.stringMatching(/nothing follows/) }]);
});

test("a notebook has the extras of a lesson as ordinary text, and cannot end early itself", () => {
  const names = { works: new Map(), definitions: new Map() };
  const [ending, ordinary] = ["<Takeaways ends>", "<Takeaways>"].map((tag) =>
    notebookOfLesson(lessonWith(tag), names),
  );
  expect(ending).toEqual(ordinary);
  expect(parseText(points(), "notebook.mdx").problems).toMatchObject([{ hint: "Remove `ends`." }]);
});

test("the text of the home page cannot have extras", () => {
  const course = { opening: { slug: "t", path: "lesson.mdx" }, parts: [], paths: [] };
  const references = { works: [], definitions: [], claims: [], furtherReading: [] };
  expect(courseProblems(course, [read([points(), "More."]).lesson], references, String)).toMatchObject([
    { file: "lesson.mdx", line: 6, message: "the text of the home page cannot end at its key points" },
  ]);
});

test.each([
  [[points('<Takeaways ends="false">')], "6: `ends` takes no value"],
  [[points("<Takeaways ends={false}>")], "6: `ends` takes no value"],
  [[points("<Takeaways end>")], "6: `Takeaways` has no attribute `end`"],
  [[points(), points()], "12: the lesson already ends at the key points in line 6"],
  [["<Finding>", points(), "</Finding>"], "8: a lesson cannot end inside `<Finding>`"],
  [['<div data-slide="skip">', points(), "</div>"], "8: a lesson cannot end inside `<div>`"],
  [[points().replace(/^/gm, "> ")], "6: a lesson cannot end inside a quotation"],
])("a wrong use of `ends` is one error: %#", (blocks, expected) => {
  const { problems } = read([...blocks, "More."]);
  expect(problems.map(({ line, message }) => `${line}: ${message}`)).toEqual([expected]);
});
