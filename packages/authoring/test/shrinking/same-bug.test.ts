// @module-tag deep
/** A shrunk failure must still show the answer's bug, so the reference solution must pass the smaller scenario. */
import { stageRequest } from "@lightcone/notebook/labs";
import { beforeAll, expect, test } from "vitest";
import { variantsOf } from "../../src/exercises/answer-problem.ts";
import { judgeRequest } from "../../src/exercises/judge-request.ts";
import { course as folder } from "../../src/folders.ts";
import { trialsOf } from "../../src/labs/verify-lab.ts";
import { openCourseAt } from "../../src/course/load.ts";
import { compare } from "./compare.ts";
import { loadLibrary, observe } from "./observe.ts";

const reader = openCourseAt(folder);
let course;
let lessons;

beforeAll(async () => {
  course = (await reader.course()).value;
  lessons = course.parts.flatMap((part) => part.lessons);
  await loadLibrary();
});

const named = (name, comparisons) => comparisons.map((comparison) => ({ name, ...comparison }));

function ofExercise(lesson, exercise) {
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

async function ofLab(labFolder) {
  const lab = (await reader.lab(labFolder)).value;
  const wrong = trialsOf(lab).trials.filter(({ name, group }) => group === "bugs" || name === "start");
  return lab.stages.flatMap((stage) => {
    const requestOf = (text, seeds) => stageRequest(lab.tests, stage.checks, text, seeds);
    const reference = observe(requestOf(lab.solutions[0].text, { seed: 1 }));
    return wrong
      .filter(({ fails, text }) => fails === stage && !("error" in requestOf(text)))
      .flatMap(({ name, text }) => {
        const sample = observe(requestOf(text, { seedFactor: 0.05 }));
        const isFound = sample.findings.some(({ passes }) => !passes);
        return named(`${labFolder}/${name}`, compare(isFound ? sample : observe(requestOf(text)), reference));
      });
  });
}

function expectSameBugs(comparisons, least) {
  const lost = comparisons.filter(({ problem }) => problem !== null);
  expect(lost.map(({ name, finding, problem }) => `${name}, “${finding.check}”: ${problem}`)).toEqual([]);
  expect(comparisons.length, "the number of compared failures").toBeGreaterThanOrEqual(least);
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

test("the failures of all planted bugs keep their bugs", async () => {
  const comparisons = [];
  for (const lab of course.labs) comparisons.push(...(await ofLab(lab)));
  expectSameBugs(comparisons, 130);
});
