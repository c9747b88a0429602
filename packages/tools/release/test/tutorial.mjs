// @ts-check
/** Follows the tutorial from an empty folder to a published site and a graded receipt. */
import assert from "node:assert/strict";
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "@playwright/test";
import { beginCourse, moveSlider, visit } from "./browser.mjs";
import { follow } from "./follow.mjs";
import { section } from "./manual.mjs";

/** @typedef {import("./terminal.mjs").Terminal} Terminal */
/** @typedef {import("./browser.mjs").Page} Page */

const solution = "lessons/payments/exercises/pay/solution.ts";

/** Leaves the terminal in the folder of the new course. @param {Terminal} terminal @param {string} source */
export async function proveTutorial(terminal, source) {
  cpSync(source, terminal.path(basename(source)));
  await follow(terminal, "Create it", {
    async use(url) {
      await visit(url, (page) => writeLesson(terminal, page));
      await proveNames(terminal);
      await follow(terminal, "Test the test", { adapt: expectFailure, waitsForDev: true });
      await follow(terminal, "Set an assignment", { waitsForDev: true });
    },
  });
  await proveTypes(terminal);
  await publish(terminal);
  await follow(terminal, "Hand in as a student", {
    use: (url) => visit(url, (page) => handIn(terminal, page)),
  });
  await follow(terminal, "Grade the receipt");
  const [feedback] = readdirSync(terminal.path("grading/feedback")).filter((name) => name.endsWith(".html"));
  assert.match(readFileSync(terminal.path(`grading/feedback/${feedback}`), "utf8"), /10 of 10 points/);
}

/** @param {string} command */
const expectFailure = (command) => (command.includes("lightcone") ? `${command}; test $? = 1` : command);

/** The open page follows the lesson as it grows. @param {Terminal} terminal @param {Page} page The home page under `dev`. */
async function writeLesson(terminal, page) {
  const home = page.url();
  await beginCourse(page);
  await follow(terminal, "Start a lesson");
  await page.goto(home);
  await page.locator("#contents").getByRole("link", { name: "Payments" }).click();
  await page.locator("#cell-first-cell").waitFor();
  for (const heading of ["Add an exercise", "Make it a game", "Caption a scene"])
    await follow(terminal, heading);
  await page.locator("#cell-lost-answer", { hasText: "Make Ann pay twice." }).waitFor();
}

/** The tutorial builds the site, and links to the commands that push it. @param {Terminal} terminal */
async function publish(terminal) {
  await follow(terminal, "Build and publish the site");
  await terminal.run("git init --bare ../pages.git");
  const commands = section("GitHub Pages from a branch").commands();
  for (const command of commands.filter((each) => each.startsWith("git ")))
    await terminal.run(command.replace(/https:\/\/github\.com\/\S+/, "../../pages.git"));
  await terminal.run("git --git-dir=../pages.git cat-file -e gh-pages:lessons/payments/index.html");
}

/** `dev` gives the names of a new cell to the lesson's exercises. @param {Terminal} terminal */
async function proveNames({ path }) {
  const lesson = path("lessons/first-lesson/lesson.mdx");
  const text = readFileSync(lesson, "utf8");
  const cell = "```ts cell id=added\nconst square = 111 * 111;\n```";
  writeFileSync(lesson, text.replace("<Takeaways>", `${cell}\n\n<Takeaways>`));
  const names = path(".lightcone/lessons/first-lesson/names.d.ts");
  await expect.poll(() => readFileSync(names, "utf8"), { timeout: 180_000 }).toContain("import square");
  writeFileSync(lesson, text);
}

/** @param {Terminal} terminal @param {Page} page The home page of the built site. */
async function handIn(terminal, page) {
  const { codeAfter } = section("Hand in as a student");
  // With Save-Data, the page keeps its light editor, which accepts a text immediately.
  await page.addInitScript('Object.defineProperty(navigator, "connection", { value: { saveData: true } })');
  await page.reload();
  await page.locator("#contents").getByRole("link", { name: "Payments" }).click();
  const exercise = page.locator("#exercise-pay");
  const check = exercise.getByRole("button", { name: "Check", exact: true });
  await exercise.getByRole("button", { name: "Edit", exact: true }).click();
  await check.click();
  await exercise.getByText("The bank has charged twice for one order.").first().waitFor();
  await exercise.locator(".lc-light-input").fill(readFileSync(terminal.path(solution), "utf8"));
  await check.click();
  await exercise.getByRole("link", { name: "Week 1" }).first().click();
  await page.locator(".lc-assignment-total", { hasText: "10 of 10 points" }).waitFor();
  await page.getByLabel("Your name").fill(codeAfter("Enter the name"));
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Download", exact: true }).click();
  await (await download).saveAs(terminal.path(codeAfter("save the file as")));
}

/** The compiler that comes with the package finds two planted mistakes, and nothing else. @param {Terminal} terminal */
async function proveTypes({ path, run }) {
  const file = path(solution);
  const code = readFileSync(file, "utf8");
  const imports = 'import { simulate } from "lightcone/simulation";\nimport "lightcone/checkers/judge";';
  writeFileSync(file, `${imports}\nsimulate();\npay(2);\n${code}`);
  assert.deepEqual((await run("npx tsc; test $? != 0")).match(/TS\d+/g), ["TS2554", "TS2345"]);
  writeFileSync(file, code);
}

/** @param {Terminal} terminal In a project that has the package. @param {string} install */
export async function proveSeveral(terminal, install) {
  await follow(terminal, "Several courses in one site", {
    adapt: (command) => (command === "npm install" ? install : command),
    use: (url) => visit(url, workInBoth),
  });
  await terminal.run("npx --no lightcone build --base /school");
  await terminal.serve("npx --no lightcone start", (url) => visit(url, workInBoth));
  await terminal.serve("npx --no lightcone dev", (url) => visit(url, workInBoth));
}

/** Both courses have the same lesson. A slider that the reader moves in one stays there. @param {Page} page */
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
