import { expect, test } from "vitest";
import { realCourse } from "../fixtures/real-course.ts";
import { courseTasks } from "./course-tasks.ts";

test("an import finds the titles of a lesson's exercises, and the texts of its questions", async () => {
  const course = await realCourse();
  const lesson = course.parts.flatMap((part) => part.lessons).find(({ slug }) => slug === "remote-calls")!;
  const { title, parts } = courseTasks(course).lessons.find(({ slug }) => slug === lesson.slug)!;
  const partOf = (id: string) => parts.find((part) => part.id === id)!;
  const question = lesson.questions[0]!;
  expect(title).toBe(lesson.title);
  expect(partOf("claim-key").title).toBe(lesson.exercises.find(({ id }) => id === "claim-key")!.title);
  expect(partOf("claim-key").isExercise).toBe(true);
  expect(partOf(question.id).title).toMatch(/\w+ \w+/);
  expect(partOf(question.id).options!.texts).toHaveLength(question.options.length);
});
