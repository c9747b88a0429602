/** Courses that include lessons which a release has split: `tcp` into three, `clocks` off two others, `cap` and `fallacies`. */
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { successorsIn, tasksOf, textsOf } from "@lightcone/mdx";
import { loadWhole } from "@lightcone/mdx/load";
import { describe, expect, onTestFinished, test } from "vitest";
import { built } from "../../test/built.ts";
import { releasedLessons, valueOf } from "../../test/releases/history.ts";
import { openCourseAt } from "../course/load.ts";
import { contentOf } from "../exam/content.ts";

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

const tableOf = async (folder: string) => valueOf(await openCourseAt(folder).course());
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
  [[from("cap"), from("fallacies")], "cap quorums fallacies diagnosing-the-shop"],
  [[{ ...own, slug: "quorums" }, from("cap")], "quorums cap lightcone-quorums"],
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

test("a moved exercise keeps its name if the included lesson has a prefix", async () => {
  const lessons = [{ ...own, slug: "cap" }, from("lightcone-cap")];
  const course = await tableOf(courseWith(lessons, assigning({ "lightcone-cap/say-so": 1 })));
  expect(course.assignments![0]!.exercises).toEqual({ "quorums/say-so": 1 });
});

test("a course keeps a term and a paper that its included lessons no longer mention", async () => {
  const syllabus = { summary: "S.", weeks: [{ title: "W", lessons: ["cap"], paper: "lamport78" }] };
  const folder = courseWith([from("cap"), { slug: "own", path: "own.mdx" }], { syllabus });
  writeFileSync(
    join(folder, "own.mdx"),
    '---\ntitle: Own\nsummary: Own.\n---\n\nTake a <Term id="lease" />.\n',
  );
  const { references } = valueOf(await loadWhole(openCourseAt(folder)));
  expect(references.definitions.map(({ id }) => id)).toContain("lease");
  expect(references.works.map(({ id }) => id)).toContain("lamport78");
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

describe("a class of release 1.2.0, which includes `cap` and `fallacies`", () => {
  const fixture = join(import.meta.dirname, "../../test/fixtures/upgrades/38eabbb42-including");
  const read = (...path: string[]) => readFileSync(join(...path), "utf8");

  function restored(...files: string[]): string {
    const cwd = courseWith([]);
    for (const file of ["course.json", ...files])
      cpSync(join(fixture, file), join(cwd, file), { recursive: true });
    return cwd;
  }

  test("the old names of moved questions give the same sheets, codes and key", async () => {
    const questions = [
      "cap/who-gets-an-answer=2",
      "cap/who-gets-an-answer=2",
      "cap/three-moves=1",
      "cap/third-node=1",
      "cap/old-password=1",
      "cap/perfect-cable=1",
      "fallacies/wider-window=1",
      "fallacies/mathis=1",
      "fallacies/slow-report=1",
      "fallacies/restart-cures-it=1",
      "tcp/more-bandwidth=1", // it had already moved in that release
    ];
    const cwd = restored("exam/exam-seed.txt");
    await lightcone(cwd, `exam ${questions.join(" ")}`);
    const sectionsOf = (html: string) => html.split("<section").map(contentOf);
    for (const page of ["sheet-A.html", "sheet-B.html", "key.html"])
      expect
        .soft(sectionsOf(read(cwd, "exam", page)), page)
        .toEqual(sectionsOf(read(fixture, "exam", page.toLowerCase())));
  });

  test("a receipt earns all points under the old names, also for the variants of a moved drill", async () => {
    const cwd = restored("receipts");
    expect(await lightcone(cwd, "grade receipts --marks marks.csv")).not.toContain("Withheld");
    const [header, row] = read(cwd, "marks.csv")
      .split(/\r?\n/)
      .map((line) => line.split(","));
    expect(Object.fromEntries(header!.map((name, place) => [name, row![place]]))).toMatchObject({
      "fallacies/blame": "1",
      "fallacies/harden": "2",
      "cap/say-so": "3",
      "cap/cash-machine": "4",
      "cap/quorum-sizes": "5",
      "cap/who-gets-an-answer": "6",
    });
  });
});
