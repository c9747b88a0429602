/** The parts that measure the course take too long for CI. These tests fail when a lesson changes under them. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { textsOf } from "@lightcone/mdx";
import { openCourse } from "@lightcone/mdx/load";
import { expect, test } from "vitest";
import { workspace } from "./checkout.ts";
import { cellJobs } from "./course/requests.ts";
import { valueOf } from "./course/sides.ts";
import { edits } from "./preview/saves.ts";
import { runEdits } from "./waits/visits.ts";

const course = openCourse(join(workspace, "content"));

async function lessonCalled(slug) {
  const entry = textsOf(valueOf(await course.course())).find((text) => text.slug === slug);
  return valueOf(await course.lesson(entry));
}

test.for(edits)("the lesson cap has exactly one place for the edit of $title", async ({ old }) => {
  const { file } = await lessonCalled("cap");
  expect(readFileSync(course.pathOf(file), "utf8").split(old)).toHaveLength(2);
});

test.for(runEdits)("the first cell of $slug has the part that a reader edits", async ({ slug, part }) => {
  const [{ request }] = cellJobs(await lessonCalled(slug));
  expect(request.chain.at(-1).source).toMatch(part);
});

test("a scene runs the starter of its exercise, as on the page", async () => {
  const lesson = await lessonCalled("fallacies");
  const { id, scene, start } = lesson.exercises.find((exercise) => exercise.scene);
  const { request } = cellJobs(lesson).find(({ name }) => name.endsWith(`cell ${scene}`));
  expect(request.chain.find((cell) => cell.id === id).source).toBe(start.text);
});
