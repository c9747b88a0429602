// @ts-check
/** Follows the tutorial from an empty folder to a site. */
import assert from "node:assert/strict";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "@playwright/test";
import { beginCourse, moveSlider, readCourse, visit } from "./browser.mjs";
import { section } from "./manual.mjs";

/** @typedef {import("./terminal.mjs").Terminal} Terminal */

/**
 * Types the commands of a section.
 * @param {Terminal} terminal
 * @param {string} heading
 * @param {{ install?: string, use?: (url: string) => Promise<unknown> }} [options] `install` replaces `npm install`.
 *   `use` gets the address of each server.
 */
export async function follow(terminal, heading, { install = "npm install", use = readCourse } = {}) {
  for (const command of section(heading).commands()) {
    if (command === "npm install") {
      assertLocalSource(terminal);
      assert.doesNotMatch(await terminal.run(install), /lightcone@.*\bprepare\b/); // a warning about scripts
    } else if (/ (dev|start)$/.test(command)) await terminal.serve(command, use);
    else await terminal.run(command);
  }
}

/** A new course must depend on the package under test, not on one from a registry. @param {Terminal} terminal */
export function assertLocalSource(terminal) {
  const { dependencies } = JSON.parse(readFileSync(terminal.path("package.json"), "utf8"));
  assert.match(dependencies.lightcone, /^(git\+file:|file:vendor\/)/);
}

/** Leaves the terminal in the folder of the new course. @param {Terminal} terminal @param {string} source */
export async function proveTutorial(terminal, source) {
  /** @param {import("./browser.mjs").Page} page */
  const write = async (page) => {
    await beginCourse(page);
    const lesson = terminal.path(section("Create it").codeAfter("text is in"));
    const added =
      "A new sentence.\n\n```ts cell id=added\nconst square = 111 * 111;\nsquare;\n```\n\n<Takeaways>";
    writeFileSync(lesson, readFileSync(lesson, "utf8").replace("<Takeaways>", added));
    await page.getByText("A new sentence.").waitFor();
    await page.locator("#cell-added", { hasText: "12321" }).waitFor();
    const names = terminal.path(".lightcone/lessons/first-lesson/names.d.ts");
    await expect.poll(() => readFileSync(names, "utf8"), { timeout: 180_000 }).toContain("import square");
  };
  cpSync(source, terminal.path(basename(source)));
  await follow(terminal, "Create it", { use: (url) => visit(url, write) });
  await follow(terminal, "Add to it");
  await proveTypes(terminal);
  await follow(terminal, "Publish it");
}

/** The compiler that comes with the package accepts the course, and finds a mistake. @param {Terminal} terminal */
async function proveTypes({ path, run }) {
  await run("npx tsc");
  const file = path("lessons/first-lesson/exercises/patient-enough/test.ts");
  const test = readFileSync(file, "utf8");
  const older = 'import { simulate } from "@lightcone/simulation";\nimport "@lightcone/checkers/judge";';
  writeFileSync(file, `${older}\nsimulate();\ntalk(square, "50");\n${test}`);
  assert.deepEqual((await run("npx tsc; test $? != 0")).match(/TS\d+/g), ["TS2554", "TS2345"]);
  writeFileSync(file, test);
}

/** @param {Terminal} terminal In a project that has the package. @param {string} install */
export async function proveSeveral(terminal, install) {
  await follow(terminal, "Several courses in one site", { install, use: (url) => visit(url, workInBoth) });
  await terminal.run("npx --no lightcone build --base /school");
  await terminal.serve("npx --no lightcone start", (url) => visit(url, workInBoth));
  await terminal.serve("npx --no lightcone dev", (url) => visit(url, workInBoth));
}

/** Both courses have the same lesson. A slider that the reader moves in one stays there. @param {import("./browser.mjs").Page} page */
async function workInBoth(page) {
  const choose = (/** @type {string} */ name) => page.getByRole("link", { name, exact: true }).click();
  await choose("Basics");
  await beginCourse(page);
  await moveSlider(page);
  const slider = page.getByRole("slider", { name: "patience" });
  await choose("All courses");
  await choose("Advanced");
  await beginCourse(page);
  await expect(slider).toHaveValue("60");
  await choose("All courses");
  await choose("Basics");
  // The saved value runs the cell by itself. A click on Run could come while the button says Stop.
  await page.locator("#contents a").first().click();
  await page.locator("#cell-conversation [data-status]", { hasText: "up to date" }).waitFor();
  await expect(slider).toHaveValue("30");
}
