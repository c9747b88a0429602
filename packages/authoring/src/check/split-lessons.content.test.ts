/** Courses that include lessons which a release has split: `tcp` into three, and `clocks` off two others. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { successorsIn, tasksOf, textsOf } from "@lightcone/lessons";
import { loadWhole } from "@lightcone/lessons/load";
import { expect, onTestFinished, test } from "vitest";
import { built } from "../../test/built.ts";
import { releasedLessons, valueOf } from "../../test/releases/history.ts";
import { loadCourse, openCourseAt } from "../course/load.ts";

const from = (slug: string, more = {}) => ({ from: "lightcone", slug, ...more });
const own = { slug: "clocks", path: "own.md" };
const assigning = (exercises: object) => ({ assignments: [{ id: "one", title: "One", exercises }] });

function courseWith(lessons: object[], more = {}): string {
  const folder = mkdtempSync(join(tmpdir(), "split-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const course = { title: "T", description: "D.", parts: [{ title: "P", summary: "S.", lessons }], ...more };
  writeFileSync(join(folder, "course.json"), JSON.stringify(course));
  writeFileSync(join(folder, "own.md"), "# Our clocks\n\nThey tick.\n");
  return folder;
}

const tableOf = async (folder: string) => valueOf(await loadCourse(folder));
const slugsIn = async (folder: string) => textsOf(await tableOf(folder)).map(({ slug }) => slug);

async function lightcone(cwd: string, line: string) {
  let printed = "";
  const status = await built.main(line.split(" "), { cwd, print: (text: string) => (printed += text) });
  expect(status, printed).toBe(0);
  return printed;
}

test.each([
  [[from("tcp"), from("flp")], "tcp tcp-speed tcp-in-production flp"],
  [[from("tcp"), from("flp"), from("tcp-speed")], "tcp tcp-in-production flp tcp-speed"],
  [[from("tcp", { without: ["tcp-speed"] })], "tcp tcp-in-production"],
  [[from("tcp-speed")], "tcp-speed"],
  [[from("tcp", { path: "own.md" })], "tcp"],
  [[from("synchronous"), from("time-and-order")], "synchronous clocks time-and-order"],
  [[from("clocks"), from("time-and-order")], "clocks time-and-order"],
  [[from("clocks", { path: "own.md" }), from("time-and-order")], "clocks time-and-order"],
  [[own, from("time-and-order")], "clocks time-and-order lightcone-clocks"],
  [[from("raft")], "raft"],
])("the entries %j give the lessons %s", async (lessons, slugs) => {
  expect(await slugsIn(courseWith(lessons))).toEqual(slugs.split(" "));
});

test.each([
  [from("tcp", { without: ["tcp-sped"] }), /brings no lesson `tcp-sped`\s+Did you mean `tcp-speed`/],
  [from("flp", { without: ["tcp"] }), /Remove `"without"`/],
  [{ ...own, without: ["tcp"] }, /in an entry with `"from"`/],
])("the entry %j is explained", (entry, message) =>
  expect(tableOf(courseWith([entry]))).rejects.toThrow(message),
);

test("the check says why a lesson that nobody listed is in the course", async () => {
  const printed = await lightcone(courseWith([from("time-and-order")]), "check --quick");
  expect(printed).toMatch(
    /✓ clocks .*\n {2}note: this was part of time-and-order, .*"without": \["clocks"\]/,
  );
});

test("a new lesson cannot take the address of one that nobody listed", async () => {
  let printed = "";
  const cwd = courseWith([from("time-and-order")]);
  expect(
    await built.main(["new", "lesson", "Clocks"], { cwd, print: (text: string) => (printed += text) }),
  ).toBe(2);
  expect(printed).toMatch(/came with time-and-order\..*"without"/);
});

test("a moved exercise keeps its points, its week and its secret solution", async () => {
  const name = "time-and-order/offset-range";
  const week = { title: "Time", lessons: ["time-and-order"], exercises: [name], assignment: "one" };
  const folder = courseWith([own, from("time-and-order")], {
    ...assigning({ [name]: 5 }),
    syllabus: { summary: "S.", weeks: [week] },
  });
  const { course, texts } = valueOf(await loadWhole(openCourseAt(folder)));
  const lessons = ["time-and-order", "lightcone-clocks"];
  expect([...successorsIn(course)]).toEqual([["time-and-order", lessons]]);
  expect(course.syllabus!.weeks).toMatchObject([{ lessons, exercises: ["lightcone-clocks/offset-range"] }]);
  expect(tasksOf(course.assignments![0]!, texts, [])).toMatchObject([
    { name, points: 5, answer: { lesson: "lightcone-clocks" }, exercise: { isGraded: true } },
  ]);
  expect(texts.at(-1)!.warnings).toEqual([]);
});

test("an exercise cannot count under both of its names", { tags: "deep" }, async () => {
  const folder = courseWith([from("tcp")], assigning({ "tcp/bottleneck": 1, "tcp-speed/bottleneck": 2 }));
  expect(await loadWhole(openCourseAt(folder))).toMatchObject({
    problems: [{ message: expect.stringContaining("has `tcp/bottleneck`") }],
  });
});

test.each(["tcp", "tcp-speed"])("a course keeps all parts when its author copies %s", async (slug) => {
  const cwd = courseWith([from("tcp"), from("flp")], assigning({ "tcp/bottleneck": 1 }));
  const before = await slugsIn(cwd);
  await lightcone(cwd, `copy ${slug}`);
  expect(await slugsIn(cwd)).toEqual(before);
  const course = await tableOf(cwd);
  expect(textsOf(course).map(({ path }) => path)).toContain(`lessons/${slug}/lesson.mdx`);
  expect(course.assignments![0]!.exercises).toEqual({ "tcp-speed/bottleneck": 1 });
});

test(
  "an unchanged course passes its check, and old receipts get their points",
  { tags: "deep" },
  async () => {
    const points = { "time-and-order/offset-range": 3, "tcp/bottleneck": 7 };
    const slugs = ["time-and-order", "tcp"];
    const cwd = courseWith(
      slugs.map((slug) => from(slug)),
      assigning(points),
    );
    const answers = (await releasedLessons("adc264d5", (slug) => slugs.includes(slug))).flatMap(
      ({ slug, exercises }) =>
        exercises
          .filter(({ id }) => `${slug}/${id}` in points)
          .map(({ id, solution }) => ({ lesson: slug, exercise: id, answer: solution.text })),
    );
    const receipt = { format: "lightcone-receipt", version: 3, assignment: "one", packages: {}, answers };
    mkdirSync(join(cwd, "class"));
    writeFileSync(join(cwd, "class/student.json"), JSON.stringify({ ...receipt, student: "student" }));
    await lightcone(cwd, "check");
    await lightcone(cwd, "grade class --marks marks.csv");
    const [header, row] = readFileSync(join(cwd, "marks.csv"), "utf8")
      .split(/\r?\n/)
      .map((line) => line.split(","));
    expect(Object.keys(points).map((name) => row![header!.indexOf(name)])).toEqual(["3", "7"]);
  },
);
