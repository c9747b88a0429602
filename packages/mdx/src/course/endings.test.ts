import { expect, test } from "vitest";
import { courseProblems } from "./course-problems.ts";
import { readCourse } from "./course.ts";
import { leaveOut } from "./drafts.ts";
import { firstLessons } from "./first-lessons.ts";
import type { WholeCourse } from "./reader.ts";

const part = (slug: string, more: object) => ({
  title: slug,
  summary: "S",
  lessons: [{ slug, path: `${slug}.mdx` }],
  ...more,
});

function read(first: object, second: object = {}) {
  const table = {
    title: "C",
    description: "D",
    parts: [part("models", first), part("clocks", second)],
    labs: ["labs/shop"],
    paths: [{ title: "Time", summary: "S", minutes: 9, lessons: ["clocks"] }],
  };
  return readCourse(JSON.stringify(table, null, 1), "course.json");
}

const endingWith = (...ways: object[]) => ({
  ending: { summary: "Done.", next: ways.map((way) => ({ ...way, summary: "Go on." })) },
});

function courseWith(...ways: object[]) {
  const reading = read(endingWith(...ways));
  if (!reading.ok) throw new Error(reading.problems[0]!.message);
  return reading.course;
}

function mistakesIn(first: object, second?: object) {
  const reading = read(first, second);
  const references = { works: [], definitions: [], claims: [], furtherReading: [] };
  const problems = reading.ok ? courseProblems(reading.course, [], references, String) : reading.problems;
  return problems.map(({ line, message, hint }) => `${line}: ${message}. ${hint}`);
}

const ways = [{ lab: "shop" }, { lesson: "clocks" }, { path: "Time" }];

test("an ending leads to a lab, a lesson and a path, or nowhere", () => {
  expect(mistakesIn({ id: "first-course", ...endingWith(...ways) })).toEqual([]);
  expect(mistakesIn({ ending: { summary: "Done." } })).toEqual([]);
});

test.each([
  [{ lesson: "clock" }, "`clock`, which is not a lesson of the course. Did you mean `clocks`?"],
  [{ lab: "shops" }, "`shops`, which is not a lab of the course. Did you mean `shop`?"],
  [{ path: "Times" }, "`Times`, which is not a path of the course. Did you mean `Time`?"],
])("an ending cannot lead to %j", (way, words) => {
  expect(mistakesIn(endingWith(way))).toEqual([
    expect.stringContaining(`18: the ending of "models" leads to ${words}`),
  ]);
});

test.each([{}, { lab: "shop", lesson: "clocks" }])("a way on has one target, unlike %j", (way) => {
  expect(mistakesIn(endingWith(way))).toEqual([expect.stringContaining("Write exactly one of")]);
});

test.each(["2", "First course"])("the id of a part cannot be %j", (id) => {
  expect(mistakesIn({ id })).toEqual([expect.stringContaining(`\`parts[0].id\` cannot be "${id}"`)]);
});

test("two parts cannot share an id", () => {
  expect(mistakesIn({ id: "start" }, { id: "start" })).toEqual([
    '25: the id "start" is already used on line 14. Change or remove one of them: each part needs its own id.',
  ]);
});

test("an ending does not lead to what the site leaves out", () => {
  const course = courseWith(...ways);
  const whole = { course, texts: [], labs: [], bundles: new Map() } as unknown as WholeCourse;
  const waysIn = ({ parts }: typeof course) => parts[0]!.ending!.next;
  expect(waysIn(firstLessons(course, 1))).toMatchObject([{ lab: "shop" }]);
  expect(waysIn(leaveOut(whole, ["clocks"], []).course)).toMatchObject([{ lab: "shop" }]);
  expect(waysIn(leaveOut(whole, [], ["shop"]).course)).toMatchObject(ways.slice(1));
});
