/** A class in which some students have copied, and others have answers that differ only inside a string. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { courseIn } from "../../test/course-in.ts";

const root = join(import.meta.dirname, "../../../..");
const codeOf = (file: string) =>
  readFileSync(
    join(root, "content/lessons/00-first-course/02-fallacies/exercises/search", `${file}.ts`),
    "utf8",
  );

const reformatted = (code: string) =>
  `\uFEFF${code.replaceAll('"', "'").replaceAll(";\n", "\n").replaceAll("  ", "\t").replaceAll("\n", "\r\n")}`;
const recommented = (code: string) =>
  `/* My own work. */\n${code.replaceAll(";\n", "; // see http://catalog\n")}`;

test("all copies are listed, and nobody else", async () => {
  const solution = codeOf("solution");
  const own = solution.replace("?kind=", "?by=name&kind=");
  const answers = {
    verbatim: solution,
    reformatted: reformatted(solution),
    recommented: recommented(solution),
    lender: own,
    borrower: reformatted(recommented(own)),
    wrong: codeOf("wrong-ten-of-a-kind"),
    address: solution.replace("?kind=", "?by=price&kind="),
    space: solution.replace('", "', '","'),
    untouched: codeOf("start"),
    commented: recommented(codeOf("start")),
  };
  const folder = mkdtempSync(join(tmpdir(), "copies-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "class"));
  for (const [student, answer] of Object.entries(answers)) {
    const receipt = {
      format: "lightcone-receipt",
      version: 3,
      assignment: "week-1",
      packages: {},
      answers: [{ lesson: "fallacies", exercise: "search", answer }],
    };
    writeFileSync(join(folder, "class", `${student}.json`), JSON.stringify(receipt));
  }
  // The opponent would spend seconds on each right answer, so this lesson has a test that only looks at the code.
  const files = {
    "lesson.mdx":
      '---\ntitle: Search\nsummary: Find lamps.\n---\n\n<Exercise id="search" title="Search">\n\nFilter early.\n\n</Exercise>\n',
    "exercises/search/start.ts": codeOf("start"),
    "exercises/search/solution.ts": solution,
    "exercises/search/test.ts": `import { judge } from "lightcone/checkers/judge";
import "lightcone/services";
judge({ "it has a query": () => String(search).includes("products?") });`,
  };
  mkdirSync(join(folder, "fallacies/exercises/search"), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, "fallacies", name), text);
  const lessons = [{ slug: "fallacies", path: "fallacies/lesson.mdx" }];
  const assignments = [{ id: "week-1", title: "Week 1", exercises: { "fallacies/search": 10 } }];
  const course = {
    title: "Copies",
    description: "A class.",
    parts: [{ title: "Part", summary: "Repairs.", lessons }],
    assignments,
  };
  writeFileSync(join(folder, "course.json"), JSON.stringify(course));

  const { printed } = await courseIn(folder, ["grade", "class", "--out", "rows.csv"]);
  expect(printed.slice(printed.indexOf("Signs of copying:")), printed.join("\n")).toEqual([
    "Signs of copying:",
    "  fallacies/search: the same answer from borrower; lender",
    "  fallacies/search: the reference solution, from recommented; reformatted; verbatim",
  ]);
  const rows = readFileSync(join(folder, "rows.csv"), "utf8");
  expect(rows.match(/The answer is the reference solution/g)).toHaveLength(3);
  expect(rows.match(/The answer is the same as in/g)).toHaveLength(1);
});
