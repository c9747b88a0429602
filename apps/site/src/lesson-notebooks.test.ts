import { isNotebook, lessonOf, notebookOfLesson, textTree } from "@lightcone/lessons/notebook";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import { course } from "./content.ts";

// @reads content/*.json content/lessons

async function ownCourse() {
  vi.stubEnv("LIGHTCONE_COURSE", fileURLToPath(new URL("../../../content", import.meta.url)));
  onTestFinished(() => void vi.unstubAllEnvs());
  const { opening, parts, data } = await course();
  return { lessons: [opening!, ...parts.flatMap(({ lessons }) => lessons)], data };
}

test("every lesson becomes a valid notebook with the same cells and inputs", async () => {
  const { lessons, data } = await ownCourse();
  expect(lessons.length).toBeGreaterThan(25);
  for (const lesson of lessons) {
    const notebook = notebookOfLesson(lesson, data);
    expect(isNotebook(notebook), lesson.slug).toBe(true);
    const { cells, inputs } = lessonOf(notebook);
    const answers = lesson.exercises.map(({ id }) => id);
    const withoutPlace = ({ position, ...rest }: { readonly position: unknown }) => rest;
    expect(cells.filter(({ id }) => !answers.includes(id)).map(withoutPlace)).toEqual(
      lesson.cells.map(withoutPlace),
    );
    expect(cells.length).toBe(lesson.cells.length + answers.length);
    expect(inputs.map(withoutPlace)).toEqual(lesson.inputs.map(withoutPlace));
    for (const { source } of notebook.blocks.filter((block) => block.kind === "text")) {
      expect(source).not.toMatch(/\\<\/?[A-Z]|<Cite|<Term|^`+text\n|\*\*(Quiz|Predict):/);
      if (process.env["LIGHTCONE_DEEP"]) expect(textTree(source).ok, source).toBe(true);
    }
  }
});

test("no lesson of this course escapes the rules of style as a saved notebook", async () => {
  const { lessons } = await ownCourse();
  expect(lessons.filter(({ notebook }) => notebook).map(({ slug }) => slug)).toEqual([]);
});
