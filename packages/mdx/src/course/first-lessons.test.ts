import { expect, test } from "vitest";
import { firstLessons } from "./first-lessons.ts";

const lesson = (slug: string) => ({ slug, path: `${slug}.mdx` });
const path = (...lessons: readonly string[]) => ({ title: lessons.join(), summary: "", minutes: 9, lessons });
const course = {
  title: "",
  description: "",
  repository: "",
  reportUrl: "",
  opening: null,
  parts: [
    { title: "One", summary: "", lessons: [lesson("a"), lesson("b")] },
    { title: "Two", summary: "", lessons: [lesson("c")] },
  ],
  paths: [path("a"), path("a", "c")],
};

test("a shorter course has no empty parts, and no paths with missing lessons", () => {
  const { parts, paths } = firstLessons(course, 1);
  expect(parts).toEqual([{ title: "One", summary: "", lessons: [lesson("a")] }]);
  expect(paths).toEqual([path("a")]);
});

test("a course with fewer lessons does not change", () => {
  expect(firstLessons(course, Infinity)).toEqual(course);
});
