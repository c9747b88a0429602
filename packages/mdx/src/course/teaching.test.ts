import { expect, test } from "vitest";
import { courseProblems } from "./course-problems.ts";
import { readCourse } from "./course.ts";
import { firstLessons } from "./first-lessons.ts";
import { defaultPlanProblems, syllabusProblems, textbookProblems } from "./teaching.ts";

const texts = [
  { slug: "models", needs: [], exercises: [{ id: "vote" }] },
  { slug: "clocks", needs: ["models"], exercises: [{ id: "drift" }] },
];
const lessons = texts.map(({ slug }) => ({ slug, path: `${slug}.mdx` }));
const table = { title: "C", description: "D", parts: [{ title: "P", summary: "S", lessons }] };
const read = (more: object) => readCourse(JSON.stringify({ ...more, ...table }, null, 1), "course.json");
const week = (lessons: string[], exercises?: string[]) => ({ title: "W", lessons, exercises });

function courseWith(more: object) {
  const reading = read(more);
  if (!reading.ok) throw new Error(reading.problems[0]!.message);
  return reading.course;
}
const withWeeks = (...weeks: object[]) => courseWith({ syllabus: { summary: "S", weeks } });
const told = (...weeks: object[]) =>
  syllabusProblems(withWeeks(...weeks), texts, "course.json").map(({ message }) => message);

test("homework may come from the lessons of this week and of earlier weeks", () => {
  expect(told(week(["models"]), week(["clocks"], ["models/vote", "clocks/drift"]))).toEqual([]);
  expect(told(week(["models", "clocks"]))).toEqual([]);
});

test.each([
  [[week(["modles"])], "week 1 of the syllabus has `modles`, which is not a lesson of the course"],
  [[week(["models"]), week(["models"])], "week 2 of the syllabus has `models`, which is already in week 1"],
  [[week(["clocks"]), week(["models"])], "week 1 of the syllabus has `clocks`, which needs `models`"],
  [[week(["models"], ["x/vote"])], "week 1 of the syllabus has `x`, which is not a lesson of the course"],
  [
    [week(["models"], ["models/vot"])],
    "week 1 of the syllabus has `models/vot`, but that lesson has no exercise `vot`",
  ],
  [
    [week(["models"], ["clocks/drift"])],
    "week 1 of the syllabus has the exercise `clocks/drift` before its lesson",
  ],
  [
    [week(["models"], ["models/vote", "models/vote"])],
    "week 1 of the syllabus has `models/vote`, which is already in week 1",
  ],
])("a wrong syllabus gets one message (%#)", (weeks, message) => {
  expect(told(...weeks)).toEqual([message]);
});

test("a message points to the wrong name and suggests the right one", () => {
  expect(syllabusProblems(withWeeks(week(["models"], ["models/vot"])), texts, "course.json")).toMatchObject([
    { file: "course.json", line: 11, hint: expect.stringContaining("Did you mean `vote`?") },
  ]);
});

test("a lesson that cannot be read causes no further messages", () => {
  expect(syllabusProblems(withWeeks(week(["clocks"], ["clocks/drift"])), [], "course.json")).toEqual([]);
});

test("an exercise without its lesson is refused with an example", () => {
  expect(read({ syllabus: { summary: "S", weeks: [week(["models"], ["vote"])] } })).toMatchObject({
    problems: [{ hint: expect.stringContaining('["clocks/drift"]') }],
  });
});

test("the chapters of a textbook name lessons of the course", () => {
  const chapters = [{ title: "1 Time", lessons: ["clocks", "clock"] }];
  const course = courseWith({ textbooks: [{ title: "B", summary: "S", chapters }] });
  expect(textbookProblems(course, "course.json")).toMatchObject([
    { line: 11, message: 'the chapter "1 Time" has `clock`, which is not a lesson of the course' },
  ]);
});

test("the paper of a week is in the bibliography", () => {
  const course = withWeeks({ ...week(["models"]), paper: "flp58" });
  const references = { works: [{ id: "flp85" }], definitions: [], furtherReading: [] };
  expect(courseProblems(course, [], references as never, String)).toMatchObject([
    {
      line: 10,
      message: "the paper `flp58` is not in the bibliography",
      hint: expect.stringContaining("bibliography.json"),
    },
  ]);
});

test("the first lessons of a course have no syllabus", () => {
  const course = withWeeks(week(["models", "clocks"]));
  expect([1, 2].map((count) => firstLessons(course, count).syllabus)).toEqual([undefined, course.syllabus]);
});

test("the home page leads only to lessons of the course", () => {
  const home = { shortVersion: "modles", subjects: [{ lesson: "clocks" }, { lesson: "cap" }] };
  const references = { works: [], definitions: [], furtherReading: [] };
  expect(courseProblems(courseWith({ home }), [], references, (path) => path)).toMatchObject([
    { line: 3, hint: expect.stringContaining("`models`") },
    { line: 9, message: "the home page has `cap`, which is not a lesson of the course" },
  ]);
  expect(read({ home: { subjects: ["clocks"] } })).toMatchObject({
    problems: [{ line: 4, hint: expect.stringContaining('{ "lesson"') }],
  });
});

test("the default plan is the syllabus or a path that the course has", () => {
  const syllabus = { summary: "S", weeks: [week(["models"])] };
  const paths = [{ title: "Short", summary: "S", minutes: 9, lessons: ["models"] }];
  const problems = (more: object) =>
    defaultPlanProblems(firstLessons(courseWith(more), Infinity), "course.json");
  expect(problems({ defaultPlan: "syllabus", syllabus })).toEqual([]);
  expect(problems({ defaultPlan: "Short", paths })).toEqual([]);
  expect(problems({ defaultPlan: "syllabus" })[0].hint).toContain('Add a `"syllabus"`');
  expect(problems({ defaultPlan: "short", syllabus, paths })).toMatchObject([
    { line: 2, hint: 'Write one of these: "syllabus", "Short".' },
  ]);
});
