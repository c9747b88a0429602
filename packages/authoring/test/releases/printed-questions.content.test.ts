// @module-tag deep
/** The codes of an exam depend on the words on its sheets, so instructors must learn which questions have changed. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { releases, withReleasedFiles } from "@lightcone/config/releases";
import { textsOf, writtenProblemsOf } from "@lightcone/mdx";
import { renameImports } from "@lightcone/cells/former-names";
import { expect, test } from "vitest";
import { course as folder } from "../../src/course/folders.ts";
import { openCourseAt } from "../../src/course/load.ts";
import { findEntry } from "../../src/exam/catalog.ts";
import { printQuiz } from "../../src/exam/print-texts.ts";
import { wordingOf } from "../../src/exam/wording.ts";
import { valueOf } from "./history.ts";

const changelog = readFileSync(join(folder, "../CHANGELOG.md"), "utf8");
const today = openCourseAt(folder);
const releasesWithExams = releases.slice(releases.findIndex(({ version }) => version === "1.1.0"));

/** The changelog has a section for each release, and the newest comes first. */
function stepsAfter(version) {
  expect(changelog).toContain(`\n## ${version}\n`);
  return changelog.split(`\n## ${version}\n`)[0];
}

async function printableIn(reader) {
  const course = valueOf(await reader.course());
  const names = writtenProblemsOf(course).map(({ number }) => number);
  for (const entry of textsOf(course)) {
    const { slug, drills = [], questions } = valueOf(await reader.lesson(entry));
    const quizzes = questions.filter(({ needsLesson }) => !needsLesson);
    names.push(...[...drills, ...quizzes].map(({ id }) => `${slug}/${id}`));
  }
  return names;
}

/** Everything that decides what a sheet says. */
async function sheetOf(name, reader) {
  const entry = await findEntry(name, reader, folder);
  if (entry.kind === "problem") return entry.task;
  if (entry.kind === "drill") return entry.seedName + renameImports(entry.drill.source);
  const order = [...entry.question.options.keys()];
  return entry.seedName + (await printQuiz(wordingOf(undefined), entry, order, reader)).sheet;
}

test.for(releasesWithExams)(
  "the changelog names each question that has changed since $version",
  { timeout: 3_600_000 },
  ({ commit, version }) =>
    withReleasedFiles(commit, ["content", ":!*/recorded/*", ":!content/labs"], async (top) => {
      const released = openCourseAt(join(top, "content"));
      const names = await printableIn(released);
      expect(names.length).toBeGreaterThan(100);
      const unnamed = [];
      for (const name of names.filter((each) => !stepsAfter(version).includes(`\`${each}\``)))
        if ((await sheetOf(name, released)) !== (await sheetOf(name, today).catch(() => null)))
          unnamed.push(name);
      expect(unnamed).toEqual([]);
    }),
);
