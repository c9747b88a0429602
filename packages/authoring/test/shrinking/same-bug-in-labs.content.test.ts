// @module-tag deep
/** As `same-bug.content.test.ts`, for the labs. Both take minutes, and separate files run side by side. */
import { createStageRequest } from "@lightcone/cells/labs";
import { test, vi } from "vitest";
import { course as folder } from "../../src/course/folders.ts";
import { trialsOf } from "../../src/labs/verify-lab.ts";
import { openCourseAt } from "../../src/course/load.ts";
import { compare } from "./compare.ts";
import { expectSameBugs, named } from "./expect-same-bugs.ts";
import { loadLibrary, observe } from "./observe.ts";

const reader = openCourseAt(folder);

async function ofLab(labFolder) {
  const lab = (await reader.lab(labFolder)).value;
  const wrong = trialsOf(lab).trials.filter(({ name, group }) => group === "bugs" || name === "start");
  return lab.stages.flatMap((stage) => {
    const requestOf = (text, seeds) => createStageRequest(lab.tests, stage.checks, text, seeds);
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

test("the failures of all planted bugs keep their bugs", async () => {
  await loadLibrary();
  vi.stubGlobal("fetch", undefined); // the services of a lab run again outside their cell, and refuse a real network
  const { labs } = (await reader.course()).value;
  const comparisons = [];
  for (const lab of labs) comparisons.push(...(await ofLab(lab)));
  expectSameBugs(comparisons, 130);
});
