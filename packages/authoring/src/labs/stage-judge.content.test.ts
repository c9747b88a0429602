import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openCourse } from "@lightcone/mdx/load";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { locateCompiled } from "../course/locate.ts";
import { openStageJudge } from "./stage-judge.ts";

const course = openCourse(join(import.meta.dirname, "../../../../apps/cli/template"));
const { value: lab } = await course.lab("lab");
const context = { course, locate: locateCompiled, stallSeconds: 600 };
const standard = await openStageJudge(lab, context, { isIsolated: true });
afterAll(standard.end);

/** The verdicts of the solution after this code. Stages that follow one another use the same thread. */
async function verdictsWith(code: string, stages = lab.stages, { judge } = standard) {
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

/** A judge for a course with one file. Answers may import `course/text`. */
async function judgeWithFile(path: string, text: string) {
  const folder = mkdtempSync(join(tmpdir(), "course-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, "modules"));
  writeFileSync(join(folder, path), text);
  const tests = { ...lab.tests, imports: [...lab.tests.imports, "course/text"] };
  const opened = await openStageJudge(
    { ...lab, tests },
    { ...context, course: openCourse(folder) },
    { isIsolated: true },
  );
  onTestFinished(async () => void (await opened.end()));
  return opened;
}

const judgeWithLibrary = (code: string) =>
  judgeWithFile("library.ts", `${code}\nexport { library } from "@lightcone/cells/library";`);

test.each(['new TextDecoder("utf-16le").decode(Uint8Array.of(97, 0))', 'new URL("http://a/").host'])(
  "a module of the course can use %s",
  async (code) => {
    const opened = await judgeWithFile("modules/text.ts", `export const text = ${code};`);
    const answer = 'import { text } from "course/text"; if (text !== "a") throw new Error(text);';
    expect(await verdictsWith(answer, lab.stages.slice(0, 1), opened)).toEqual([true]);
  },
);

test.each(['import { cpus } from "node:os"; cpus();', 'new URL("http://a/");'])(
  "with %s in the library, each stage still has a new, frozen realm",
  async (code) => {
    const answer = `if (TextEncoder.prototype.left || Object.isExtensible(Array.prototype)) throw new Error("Not isolated.");
      TextEncoder.prototype.left = true;
      Promise.resolve().then(function again() { Promise.resolve().then(again); });`;
    expect(await verdictsWith(answer, lab.stages, await judgeWithLibrary(code))).toEqual([true, true]);
  },
);

test("a library that does not load is refused with the reason", async () => {
  await expect(judgeWithLibrary('throw new Error("It is broken.");')).rejects.toThrow("It is broken.");
});
