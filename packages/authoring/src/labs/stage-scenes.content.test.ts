// @module-tag deep
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isError } from "@lightcone/mdx";
import { openCourse } from "@lightcone/mdx/load";
import { afterAll, expect, test } from "vitest";
import { locateCompiled } from "../course/locate.ts";
import { course as builtIn } from "../course/folders.ts";
import { recordScenes, sceneProblems } from "./stage-scenes.ts";

const folder = mkdtempSync(join(tmpdir(), "scenes-"));
cpSync(join(builtIn, "labs/shop"), join(folder, "shop"), { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));

async function open() {
  const course = openCourse(folder);
  const { value: lab } = await course.lab("shop");
  return [
    { ...lab, stages: lab.stages.slice(0, 2) },
    { course, locate: locateCompiled, stallSeconds: 120 },
  ];
}

test("damaged and missing scenes are reported, and recorded again without code", async () => {
  writeFileSync(join(folder, "shop/recorded/reliable.json"), "<<<<<<< HEAD");
  rmSync(join(folder, "shop/recorded/latency.json"));
  expect(await sceneProblems(...(await open()))).toMatchObject([
    { severity: "warning" },
    { severity: "warning" },
  ]);
  expect(await recordScenes(...(await open()))).toEqual([]);
  expect(await sceneProblems(...(await open()))).toEqual([]);
  const recorded = readFileSync(join(folder, "shop/recorded/latency.json"), "utf8");
  expect(recorded).toContain("Bob opens a cart");
  const { violations, appearance } = JSON.parse(recorded);
  const { event } = appearance.narration.at(-1);
  expect(violations).toEqual([{ event, property: expect.stringContaining("at most 500 ms") }]);
  expect(appearance.wrongAnswer).toBe(event);
  expect(recorded).not.toMatch(/await|AbortSignal|mostAttempts/);
});

test("a changed scene is an error if this release recorded it, and otherwise a warning", async () => {
  await recordScenes(...(await open()));
  const file = join(folder, "shop/recorded/latency.json");
  const changed = readFileSync(file, "utf8").replace("Bob opens a cart", "Bob opens a door");
  writeFileSync(file, changed);
  expect((await sceneProblems(...(await open()))).map(isError)).toEqual([true]);
  writeFileSync(file, changed.replace(/"release": ".*",/, ""));
  expect((await sceneProblems(...(await open()))).map(isError)).toEqual([false]);
});

test("a stage has no scene if the code before it passes its first check", async () => {
  const [lab, context] = await open();
  expect(await sceneProblems({ ...lab, start: lab.solutions[0] }, context)).toContainEqual(
    expect.objectContaining({ message: expect.stringContaining("stage 1 has no scene") }),
  );
});
