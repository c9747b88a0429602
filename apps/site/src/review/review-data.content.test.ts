import { expect, test } from "vitest";
import { realCourse } from "../fixtures/real-course.ts";
import { extrasOf } from "./review-data.ts";

test("the extras of a lesson have the questions and drills after its key points, and no others", async () => {
  const lessons = (await realCourse()).parts.flatMap((part) => part.lessons);
  const lists = lessons.map((lesson) => {
    const { children } = lesson.tree;
    const start = children.findIndex(({ position }) => position?.start.line === lesson.extras?.position.line);
    const later = lesson.extras === undefined ? "" : JSON.stringify(children.slice(start));
    const expected = [...lesson.questions.filter(({ needsLesson }) => !needsLesson), ...(lesson.drills ?? [])]
      .map(({ id }) => id)
      .filter((id) => later.includes(`"name":"id","value":"${id}"`));
    expect(extrasOf(lesson).extras?.items ?? [], lesson.slug).toEqual(expected);
    return expected;
  });
  expect(lists.flat()).not.toEqual([]);
});
