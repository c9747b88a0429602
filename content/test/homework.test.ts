/** An instructor includes our lessons and labs, and grades the homework of our syllabus without publishing its solutions. */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";

const command = join(import.meta.dirname, "../../apps/cli/bin/lightcone.mjs");
const read = (path) => readFileSync(join(import.meta.dirname, "..", path), "utf8");
const { parts, labs, assignments, syllabus } = JSON.parse(read("course.json"));
const lessons = parts.flatMap((part) => part.lessons);
const included = (slug) => ({ from: "lightcone", slug });

/** The answers to an assignment from one file of each exercise and lab. */
function answersTo({ exercises, labs = {} }, file) {
  const ofExercises = Object.keys(exercises).map((name) => {
    const [lesson, exercise] = name.split("/");
    const folder = dirname(lessons.find(({ slug }) => slug === lesson).path);
    return { lesson, exercise, answer: read(`${folder}/exercises/${exercise}/${file}`), uses: {} };
  });
  const folders = new Set(Object.keys(labs).map((name) => `labs/${name.split("/")[0]}`));
  const ofLabs = [...folders].map((lesson) => ({
    lesson,
    exercise: "answer",
    answer: read(`${lesson}/${file}`),
  }));
  return [...ofExercises, ...ofLabs];
}

/** The points for each task of the assignment, by student. */
async function grade(assignment, students) {
  const cwd = mkdtempSync(join(tmpdir(), "homework-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const write = (name, value) => writeFileSync(join(cwd, name), JSON.stringify(value));
  write("course.json", {
    title: "A class",
    description: "A term.",
    parts: [{ title: "All", summary: "All.", lessons: lessons.map(({ slug }) => included(slug)) }],
    labs: labs.map((folder) => included(folder.split("/").at(-1))),
    assignments: [{ ...assignment, showSolutions: false }],
  });
  mkdirSync(join(cwd, "class"));
  const receipt = { format: "lightcone-receipt", version: 3, assignment: assignment.id, packages: {} };
  for (const [student, answers] of Object.entries(students))
    write(`class/${student}.json`, { ...receipt, student, answers });
  const { code, errors } = await new Promise((resolve) => {
    execFile("node", [command, "grade", "class", "--marks", "marks.csv"], { cwd }, (error, printed, errors) =>
      resolve({ code: error?.code, errors: printed + errors }),
    );
  });
  expect(code, errors).toBe(1); // each class has a failing answer
  const [header, ...rows] = readFileSync(join(cwd, "marks.csv"), "utf8")
    .trim()
    .split(/\r?\n/)
    .map((line) => line.split(","));
  const tasks = Object.keys({ ...assignment.exercises, ...assignment.labs });
  return Object.fromEntries(
    rows.map((row) => [row[0], tasks.map((task) => parseFloat(row[header.indexOf(task)]))]),
  );
}

test("each week has an assignment, and our own site keeps its solutions", () => {
  const open = assignments.filter(({ showSolutions }) => showSolutions);
  expect(syllabus.weeks.map(({ assignment }) => assignment)).toEqual(open.map(({ id }) => id));
});

test.each(assignments)(
  "$id: solutions earn all points, and reworded starters none",
  { tags: "deep" },
  async (assignment) => {
    const idle = answersTo(assignment, "start.ts").map((each) => ({
      ...each,
      answer: `// my work\n${each.answer.replace(/^ +/gm, "\t")}`,
    }));
    const points = Object.values({ ...assignment.exercises, ...assignment.labs });
    expect(await grade(assignment, { solved: answersTo(assignment, "solution.ts"), idle })).toEqual({
      solved: points,
      idle: points.map(() => 0),
    });
  },
);

test(
  "an instructor can assign the shop, and a half-finished one earns its stages",
  { tags: "deep" },
  async () => {
    const assignment = {
      id: "shop",
      title: "Shop",
      exercises: {},
      labs: { "shop/secure": 1, "shop/partition": 2 },
    };
    const students = {
      solved: answersTo(assignment, "solution.ts"),
      half: answersTo(assignment, "stages/05-topology/reference.ts"),
    };
    expect(await grade(assignment, students)).toEqual({ solved: [1, 2], half: [1, 0] });
  },
);

test(
  "an exercise that builds on a graded one counts only with the student's passing answer to it",
  { tags: "deep" },
  async () => {
    const exercises = { "test-your-own-system/no-answer": 1, "test-your-own-system/kill-the-mutants": 2 };
    const [solution, second] = answersTo({ exercises }, "solution.ts");
    const [starter] = answersTo({ exercises }, "start.ts");
    const after = (first) => [first, { ...second, uses: { "no-answer": first.answer } }];
    const students = { both: after(solution), skipped: [starter, second], failing: after(starter) };
    expect(await grade({ id: "mutants", title: "Mutants", exercises }, students)).toEqual({
      both: [1, 2],
      skipped: [0, 0],
      failing: [0, 0],
    });
  },
);
