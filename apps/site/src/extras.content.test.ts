/** An exercise after `<Takeaways ends>` does not finish its lesson, but counts everywhere else. */
import { beforeAll, expect, test } from "vitest";
import { assignmentData } from "./assignments/assignment-data.ts";
import { courseTasks } from "./assignments/course-tasks.ts";
import type { ReadCourse } from "./content.ts";
import { realCourse } from "./fixtures/real-course.ts";
import { entriesFor } from "./list-entries.ts";
import { reviewLesson } from "./review/review-data.ts";

const slug = "flp";
const id = "the-adversary";

let course: ReadCourse;
beforeAll(async () => {
  course = await realCourse();
});
const lesson = () => course.parts.flatMap(({ lessons }) => lessons).find((each) => each.slug === slug)!;

test("the tick of a lesson does not need an extra", () => {
  const [{ listed }] = entriesFor(course, [lesson()]);
  expect(listed.extras).toContain(id);
  expect(listed.exercises).not.toContain(id);
});

test("an extra has its points in an assignment, and its saved work is found", async () => {
  const assignment = course.assignments!.find(({ exercises }) => `${slug}/${id}` in exercises)!;
  expect((await assignmentData(assignment, course)).parts).toContainEqual(
    expect.objectContaining({ lesson: slug, exercise: id, tasks: [{ points: 10 }] }),
  );
  expect(courseTasks(course).code).toContainEqual(expect.objectContaining({ slug, id }));
});

test("Review knows an extra", async () => {
  expect((await reviewLesson(course, lesson())).exercises).toContainEqual(expect.objectContaining({ id }));
});
