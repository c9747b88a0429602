import { expect, test } from "vitest";
import { notebookOfLesson } from "../notebook/from-lesson.ts";
import { textElements } from "../text/element-names.ts";
import { parseLesson } from "../lesson/parse-lesson.ts";

const read = (body: string) =>
  parseLesson(`---\ntitle: A\nsummary: A lesson.\nobjectives: [practice]\n---\n\n${body}\n`, {
    file: "a/lesson.mdx",
    slug: "a",
    files: { "drills/clocks.ts": "export default defineDrill(make);" },
    elements: textElements,
  });

test("a drill has an anchor, and becomes a link to it in a notebook", () => {
  const { lesson } = read('[Try it](#drill-clocks).\n\n<Drill id="clocks" />');
  const notebook = notebookOfLesson(lesson, { works: new Map(), definitions: new Map() });
  expect(JSON.stringify(notebook)).toContain("**Practice:** [Clocks](/lessons/a/#drill-clocks)");
});

test.each([
  ['<Drill id="clock" />', "Did you mean `drills/clocks.ts`"],
  ["<Drill />", "has no id"],
  ['Try <Drill id="clocks" />.', "inside a line"],
  ['<Drill id="clocks" />\n\n<Drill id="clocks" />', "already taken"],
])("%s is one mistake", (body, words) => {
  expect(read(body).problems.map(({ message, hint }) => message + hint)).toEqual([
    expect.stringContaining(words),
  ]);
});

function problemsInFile(source: string) {
  const text = '---\ntitle: T\nsummary: S\n---\n\n<Drill id="count" />\n';
  const reading = parseLesson(text, {
    file: "a/lesson.mdx",
    slug: "a",
    files: { "drills/count.ts": source },
  });
  return reading.ok ? [] : reading.problems.map(({ line, message }) => `${line} ${message}`);
}

test("a line of a comment is not the export of a drill", () => {
  const former = "/*\nexport default former;\n*/\n";
  const real = "export default drill;\n";
  expect(problemsInFile(real + former)).toEqual([]);
  expect(problemsInFile(former)).toEqual(["1 this file exports no drill"]);
  expect(problemsInFile(former + real)).toEqual([expect.stringMatching(/^2 this line of a comment/)]);
});
