/** An answer can import only the course's modules that the site has. */
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { BlobReader, TextWriter, ZipReader } from "@zip.js/zip.js/lib/zip-core-native.js";
import { afterAll, expect, test } from "vitest";
import { openClassroom, patience, receiptWith } from "../../test/classroom.ts";

const { folder, read, write, lightcone, code, exercise } = await openClassroom();
afterAll(() => rmSync(folder, { recursive: true }));

const importing = (module) => `import { factor } from "course/${module}";\n`;
const using = (module) => importing(module) + patience("factor * delayMs");
const unknown = (module) => `There is no module "course/${module}" for cells.`;
const lesson = "lessons/first-lesson/lesson.mdx";
const course = JSON.parse(read("course.json"));
const constants = ["of-test", "of-solution", "indirect"].map((name) => [
  `modules/${name}.ts`,
  "export const factor = 2.5;",
]);
write({
  ...Object.fromEntries(constants),
  "course.json": JSON.stringify({
    ...course,
    assignments: [{ ...course.assignments[0], labs: { "set/requests": 3 } }],
  }),
  "modules/open.ts": 'export { factor } from "./indirect.ts";',
  [lesson]: `${read(lesson)}\n<Exercise id="first" title="First" graded>\n\nWrite \`${importing("open").trim()}\`.\n\n</Exercise>\n`,
  "lessons/first-lesson/exercises/first/start.ts": "const first = 0;",
  "lessons/first-lesson/exercises/first/solution.ts": "const first = 2.5;",
  "lessons/first-lesson/exercises/first/test.ts":
    'import { judge } from "lightcone/checkers/judge";\njudge({ positive: () => first > 0 });',
  [`${exercise}/solution.ts`]: using("of-solution"),
  [`${exercise}/final-test.ts`]: `import { judge } from "lightcone/checkers/judge";
${importing("of-test")}judge({ exact: () => patienceFor(1000) === factor * 1000 });`,
});

const buildingOn = (module) =>
  receiptWith([], {
    answers: [
      {
        lesson: "first-lesson",
        exercise: "patient-enough",
        answer: patience("first * delayMs"),
        uses: { first: `${importing(module)}const first = factor;` },
      },
    ],
  });

test("`grade` gives no points for a hidden module, also in an earlier answer or in a lab", async () => {
  write({
    "class/A/receipt.json": receiptWith([using("open")]),
    "class/B/receipt.json": receiptWith([using("indirect")]),
    "class/C/receipt.json": buildingOn("open"),
    "class/D/receipt.json": receiptWith([using("of-test")]),
    "class/E/receipt.json": receiptWith([using("of-solution")]),
    "class/F/receipt.json": buildingOn("of-test"),
    "class/G/receipt.json": receiptWith([undefined, importing("of-test") + code.full[1]]),
  });
  await lightcone("grade", "class", "--marks", "marks.csv", "--out", "answers.csv");
  const rows = read("answers.csv").replaceAll('""', '"');
  expect(
    read("marks.csv")
      .match(/[\d.]+(?=,7,[^,]*$)/gm)
      .map(Number),
  ).toEqual([4, 4, 4, 0, 0, 0, 0]);
  expect(rows).toContain(unknown("of-test"));
  expect(rows).toContain(unknown("of-solution"));
  expect(rows).toContain('This answer may not import "course/of-test"');
});

test("`receipt` fails such an answer", async () => {
  const single = { version: 2, lesson: "first-lesson", exercise: "patient-enough", answer: using("of-test") };
  write({ "one.json": receiptWith([], { ...single, cells: [], seed: 1, budget: 1, verdict: "" }) });
  expect(await lightcone("receipt", "one.json")).toEqual({
    status: 1,
    text: expect.stringContaining(unknown("of-test")),
  });
});

test("the autograder fails it too", async () => {
  expect(await lightcone("gradescope", "week-1")).toMatchObject({ status: 0 });
  const blob = new Blob([readFileSync(join(folder, "autograder.zip"))]);
  for (const entry of await new ZipReader(new BlobReader(blob), { useWebWorkers: false }).getEntries())
    write({ [`source/${entry.filename}`]: await entry.getData(new TextWriter()) });
  write({ "submission/receipt.json": receiptWith([using("of-test")]), "results/results.json": "" });
  execFileSync(process.execPath, [join(folder, "source/autograder.mjs"), folder]);
  const outputs = JSON.parse(read("results/results.json")).tests.map(({ output }) => output);
  expect(outputs.join()).toContain(unknown("of-test"));
});
