// @module-tag deep
import { isNotebook, lessonOf, notebookOfLesson, textTree } from "@lightcone/mdx/notebook";
import { beforeAll, expect, test } from "vitest";
import { realCourse } from "./fixtures/real-course.ts";

let lessons;
let data;
beforeAll(async () => {
  const course = await realCourse();
  lessons = [course.opening, ...course.parts.flatMap((part) => part.lessons)];
  data = course.data;
});

test("every lesson becomes a valid notebook with the same cells and inputs", () => {
  for (const lesson of lessons) expectSameNotebook(lesson);
});

function expectSameNotebook(lesson) {
  const notebook = notebookOfLesson(lesson, data);
  expect(isNotebook(notebook), lesson.slug).toBe(true);
  const { cells, inputs } = lessonOf(notebook);
  const answers = lesson.exercises.map(({ id }) => id);
  const withoutPlace = ({ position, ...rest }: { readonly position: unknown }) => rest;
  expect(cells.filter(({ id }) => !answers.includes(id)).map(withoutPlace)).toEqual(
    lesson.cells.map(({ recordsChoices, ...cell }) => withoutPlace(cell)), // a notebook has no recordings
  );
  expect(cells.length).toBe(lesson.cells.length + answers.length);
  expect(inputs.map(withoutPlace)).toEqual(lesson.inputs.map(withoutPlace));
  for (const { source } of notebook.blocks.filter((block) => block.kind === "text")) {
    expect(source).not.toMatch(/\\<\/?[A-Z]|<Cite|<Term|^`+text\n|\*\*(Quiz|Predict):/);
    expect(textTree(source).ok, source).toBe(true);
  }
}

test("no lesson of this course escapes the rules of style as a saved notebook", () => {
  expect(lessons.length).toBeGreaterThan(25);
  expect(lessons.filter(({ notebook }) => notebook).map(({ slug }) => slug)).toEqual([]);
});
