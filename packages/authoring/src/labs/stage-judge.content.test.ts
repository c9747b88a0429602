import { join } from "node:path";
import { openCourse } from "@lightcone/lessons/load";
import { afterAll, expect, test } from "vitest";
import { locateCompiled } from "../course/locate.ts";
import { openStageJudge } from "./stage-judge.ts";

const course = openCourse(join(import.meta.dirname, "../../../cli/template"));
const { value: lab } = await course.lab("lab");
const context = { course, locate: locateCompiled, stallSeconds: 600 };
const { judge, end } = await openStageJudge(lab, context, { isIsolated: true });
afterAll(end);

/** The verdicts of the solution after this code. Stages that follow one another use the same thread. */
async function verdictsWith(code: string, stages = lab.stages) {
  const verdicts = [];
  for (const stage of stages) {
    const { passes, error } = await judge({ answer: `${code}\n${lab.solutions[0].text}` }, stage, {
      seed: 1,
    });
    verdicts.push(error?.message ?? passes);
  }
  return verdicts;
}

test.each([
  ["objects that nothing freezes", "TextEncoder.prototype, Object.getPrototypeOf(globalThis)"],
  ["an object of Node", 'globalThis["URL"]'],
])("an answer can leave nothing for a later stage in %s", async (_, places) => {
  const code = `for (const place of [${places}]) {
    if (place.left) throw new Error("An earlier stage has left this.");
    place.left = true;
  }`;
  expect(await verdictsWith(code)).toEqual([true, true]);
});

test.each([
  ["Array.prototype.last = 1;", expect.stringContaining("not extensible")],
  ['new URL("http://a/");', "An answer cannot use the global `URL`."],
  ["Promise.reject(1); Promise.resolve().then(function again() { Promise.resolve().then(again); });", true],
])("%s has the same verdict as in the page", async (code, verdict) => {
  expect(await verdictsWith(code, lab.stages.slice(0, 1))).toEqual([verdict]);
});
