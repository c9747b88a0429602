/**
 * Judges the mutants of an exercise if its test has changed since the latest release, or its solution since its mutants were
 * accepted. `LIGHTCONE_SLUGS=tcp,etcd` chooses lessons.
 */
import { latestRelease } from "@lightcone/config/releases";
import { textsOf, type LessonExercise } from "@lightcone/mdx";
import { beforeAll, describe, expect, test } from "vitest";
import { renameImports } from "@lightcone/cells/former-names";
import { executeOptions } from "../../src/cells/context.ts";
import { openCourseAt } from "../../src/course/load.ts";
import { idOf, readAccepted } from "../../src/exercises/accepted-mutants.ts";
import { readJudged } from "../../src/recordings/exercise-recording.ts";
import { mutantsOf } from "../../src/exercises/mutate.ts";
import { formatMutants, judgeMutants } from "../../src/exercises/surviving-mutants.ts";
import { course as folder } from "../../src/course/folders.ts";
import { releasedLessons, valueOf } from "./history.ts";

const course = openCourseAt(folder);
const isChosen = (slug: string) => process.env["LIGHTCONE_SLUGS"]?.split(",").includes(slug) ?? true;
const entries = textsOf(valueOf(await course.course())).filter(({ slug }) => isChosen(slug));

const testsOf = ({ test, finalTest }: LessonExercise) =>
  JSON.stringify([renameImports(test.text), finalTest?.text]);

async function hasOutdatedList(exercise: LessonExercise): Promise<boolean> {
  const ids = mutantsOf(exercise.solution.text).map(idOf);
  return (await readAccepted(course, exercise)).some(({ id }) => !ids.includes(id));
}

describe("changed exercises", { tags: "deep" }, () => {
  let released: string[];

  beforeAll(async () => {
    const lessons = await releasedLessons(latestRelease.commit, isChosen);
    released = lessons.flatMap(({ exercises }) => exercises.map(testsOf));
  }, 3_600_000);

  test.for(entries)("only accepted mutants survive in $slug", async (entry, { skip }) => {
    const lesson = valueOf(await course.lesson(entry));
    const changed: LessonExercise[] = [];
    for (const exercise of lesson.exercises)
      if (!released.includes(testsOf(exercise)) || (await hasOutdatedList(exercise))) changed.push(exercise);
    // Unchanged lessons are skipped because the mutants of all exercises take too long.
    skip(changed.length === 0);
    const recorded = await readJudged(course, lesson);
    const verdicts = changed.map(({ id }) => recorded.find((verdict) => verdict.id === id) ?? { id });
    const options = await executeOptions({ course, stallSeconds: 600 });
    for (const mutated of await judgeMutants(course, lesson, verdicts, options))
      expect.soft(formatMutants(mutated)).not.toContain("warning:");
  });
});
