// @module-tag deep
/** A shrunk failure must still show the answer's bug, so the reference solution must pass the smaller scenario. */
import { beforeAll, expect, test } from "vitest";
import { variantsOf } from "../../src/exercises/answer-problem.ts";
import { judgeRequest } from "../../src/exercises/judge-request.ts";
import { isJudgedByScene } from "../../src/exercises/test-place.ts";
import { course as folder } from "../../src/course/folders.ts";
import { openCourseAt } from "../../src/course/load.ts";
import { compare } from "./compare.ts";
import { expectSameBugs, named } from "./expect-same-bugs.ts";
import { loadLibrary, observe } from "./observe.ts";

const reader = openCourseAt(folder);
let lessons;

beforeAll(async () => {
  lessons = (await reader.course()).value.parts.flatMap((part) => part.lessons);
  await loadLibrary();
});

function ofExercise(lesson, exercise) {
  if (isJudgedByScene(exercise)) return []; // the opponent's plays are not shrunk
  const reference = observe(judgeRequest(lesson, exercise, exercise.solution.text));
  expect(reference.findings.length, `the findings of ${exercise.id}`).toBeGreaterThan(0);
  if (reference.simulating.size === 0) return [];
  return variantsOf(exercise)
    .filter(({ role }) => role === "start" || role === "wrong")
    .flatMap(({ name, text }) => {
      const answer = observe(judgeRequest(lesson, exercise, text), reference.simulating);
      return named(`${lesson.slug}/${exercise.id}/${name}`, compare(answer, reference));
    });
}

async function ofLesson(entry, isWanted = () => true) {
  const lesson = (await reader.lesson(entry)).value;
  return lesson.exercises.filter(isWanted).flatMap((exercise) => ofExercise(lesson, exercise));
}

const ofOne = (slug, exercise) =>
  ofLesson(
    lessons.find((entry) => entry.slug === slug),
    ({ id }) => id === exercise,
  );

test("the first exercise shows how the photo is lost", async () => {
  const comparisons = await ofOne("introduction", "keep-the-photo");
  expectSameBugs(comparisons, 3);
  const { story } = comparisons.find(({ name }) => name.endsWith("/start")).finding.shows;
  for (const step of ["Phone receives Saved", "Copy to B, which is lost", "A crashes"])
    expect(story).toContain(step);
});

test("the failures of overSeeds keep their bugs", async () => {
  expectSameBugs(await ofOne("remote-calls", "decide-by-key"), 1);
});

test("the failures of all starters and wrong answers keep their bugs", async () => {
  const comparisons = [];
  for (const entry of lessons) comparisons.push(...(await ofLesson(entry)));
  expectSameBugs(comparisons, 135);
});
