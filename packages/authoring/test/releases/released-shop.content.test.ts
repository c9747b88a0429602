// @module-tag deep
/** The stages of the lab `shop` may gain cases, but the right answers of all releases must keep their points. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { releases, withReleasedFiles } from "@lightcone/config/releases";
import { openCourse } from "@lightcone/mdx/load";
import { expect, onTestFinished, test } from "vitest";
import { course as builtIn } from "../../src/course/folders.ts";
import { locateCompiled } from "../../src/course/locate.ts";
import { openStageJudge } from "../../src/labs/stage-judge.ts";
import { valueOf } from "./history.ts";

const folder = "content/labs/shop";
const withShop = releases.slice(releases.findIndex(({ version }) => version === "1.2.0"));

/** Release 1.3.0 added demands to this stage, and its steps for upgrading say so. */
const lostStages: Record<string, string[]> = { "1.2.0": ["partition"] };

const rightAnswersOf = (commit: string) =>
  withReleasedFiles(commit, [folder], (root) =>
    readdirSync(join(root, folder))
      .filter((file) => /^(solution|right-.*)\.ts$/.test(file))
      .map((file) => ({ file, answer: readFileSync(join(root, folder, file), "utf8") })),
  );

test.for(withShop)("the right answers of $version keep their stages", async ({ commit, version = "" }) => {
  const course = openCourse(builtIn);
  const lab = valueOf(await course.lab("labs/shop"));
  const { judge, end } = await openStageJudge(lab, { course, locate: locateCompiled, stallSeconds: 120 });
  onTestFinished(async () => void (await end()));
  const answers = await rightAnswersOf(commit);
  expect(answers.length).toBeGreaterThan(1);
  for (const { file, answer } of answers) {
    const results = await Promise.all(lab.stages.map((stage) => judge({ answer }, stage, {})));
    const failed = results.filter(({ passes }) => !passes).map(({ stage }) => stage.id);
    expect.soft(failed, file).toEqual(lostStages[version] ?? []);
  }
});
