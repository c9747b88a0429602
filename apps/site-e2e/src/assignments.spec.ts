import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { barriersInBothPalettes } from "./barriers.ts";
import { Course, expect, saveData, test } from "./course.ts";
import { button, downloaded } from "./notebook/notebook.ts";
import { release } from "./release.ts";

const cwd = join(import.meta.dirname, "../course");
const read = (path: string) => readFileSync(join(cwd, "content", path), "utf8");

const lightcone = (...args: readonly string[]) =>
  new Promise<string>((resolve) => {
    execFile("node", ["../../cli/bin/lightcone.mjs", ...args], { cwd }, (_, printed) => resolve(printed));
  });

test.use({ isLight: true });

test("an answer earns points in its assignment, and is in the receipt @quick", async ({ course, page }) => {
  const answer = "const settings = { periodMs: 500, timeoutMs: 80 };";
  await course.open();
  await course.cell("tight-timeout").write(answer);
  await page.locator("#exercise-tight-timeout").getByRole("link", { name: "Homework on <models>" }).click();
  await expect(page.locator(".lc-assignment-total")).toHaveText("4 of 20 points");
  const { buffer } = await downloaded(page, () => button(page, "Download").click());
  expect(buffer.toString()).toContain(answer);
  expect(JSON.parse(buffer.toString()).packages).toEqual({ lightcone: release });

  const task = page.locator(".lc-printed-tasks section p").first();
  await expect(task).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(task).toBeVisible();
});

test("each variant of a drill takes one answer, and `grade` gives the same points @quick", async ({
  course,
  page,
  context,
}, info) => {
  const card = page.locator(".lc-drill");
  const clock = card.getByRole("textbox", { name: "Clock of b1" });
  async function answer(step: number) {
    const question = await card.locator(".lc-drill-question").innerText();
    await clock.fill(String(Number(/is (\d+)/.exec(question)![1]) + step));
    for (const name of ["a1", "b2"]) await card.getByRole("checkbox", { name }).check();
    await card.getByLabel("None of these").check();
  }
  async function enterName(name: string) {
    await page.getByLabel("Your full name").fill(name);
    await page.keyboard.press("Enter");
    await expect(card).toContainText(`for ${name}.`);
  }
  await course.open("assignments/clocks/");
  await enterName("Studnet One");
  await answer(0);
  await expect(card).not.toContainText("Show the answer");
  await button(page, "Check").click();
  await expect(page.getByText("Variant 1 was not right.")).toBeVisible();
  await button(page, "Next variant").click();
  await answer(1);
  await clock.press("Enter");
  await page.reload();
  await expect(clock).not.toBeEmpty();
  await button(page, "Check").press("Enter");
  await button(page, "Next variant").click();

  const other = await context.newPage();
  await other.goto(page.url());
  await expect(other.locator(".lc-assignment-total")).toHaveText("2.5 of 5 points");
  await enterName("Student One");
  await answer(1);
  await button(page, "Check").click();
  await expect(other.locator(".lc-assignment-total")).toHaveText("5 of 5 points");

  const { name, buffer } = await downloaded(page, () => button(page, "Download").click());
  mkdirSync(info.outputPath("class"));
  writeFileSync(info.outputPath("class", name), buffer);
  expect(await lightcone("grade", info.outputPath("class"))).toMatch(
    /Student One,relay,passes,.*3 of 4\.,.*,5,5/,
  );
});

test("a student hands in unfinished work, and `grade` gives the points that the page shows", async ({
  course,
  page,
  context,
  site,
}, info) => {
  await course.open("");
  await page.getByRole("contentinfo").getByRole("link", { name: "Assignments" }).click();
  await page.getByRole("link", { name: "Homework on <models>" }).click();
  const total = page.locator(".lc-assignment-total");
  const rows = page.locator(".lc-assignment li");
  await expect(total).toHaveText("0 of 20 points");

  const work = new Course(await context.newPage(), site.url);
  await work.page.addInitScript(saveData);
  await work.open();
  await expect(work.page.locator("#exercise-vote-once")).toContainText(
    "In a class, this counts toward “Homework on <models>”.",
  );
  await work
    .cell("vote-once")
    .write(`// my answer\n${read("lessons/system-models/exercises/vote-once/start.ts")}`);
  await expect(rows.nth(1)).toContainText(
    "Your code passes 1 of 3 checks. The starter code already passes 1.",
  );
  await expect(total).toHaveText("0 of 20 points");
  await work.cell("tight-timeout").write("const settings = { periodMs: 500, timeoutMs: 80 };");
  await expect(total).toHaveText("4 of 20 points");
  await work.cell("tight-timeout").write("const settings = { periodMs: 100, timeoutMs: 80 };");
  await expect(total).toHaveText("2 of 20 points");
  await work.open("labs/set/");
  await work.page
    .locator(".lc-light-input")
    .fill(read("labs/set/solution.ts").replace("[saved]", "[{ values: [] }]"));
  await expect(rows.nth(2)).toContainText("Stage 2 fails.");
  await work.page.close();

  await page.reload();
  await expect(total).toHaveText("4.5 of 20 points");
  expect(await barriersInBothPalettes(page)).toEqual([]);
  await page.getByLabel("Your name").fill("Student Ä");
  const { name, buffer } = await downloaded(page, () => button(page, "Download").click());
  expect(name).toBe("receipt-assignment-models.json");
  mkdirSync(info.outputPath("class"));
  writeFileSync(info.outputPath("class", name), buffer);
  await lightcone("grade", info.outputPath("class"), "--marks", info.outputPath("marks.csv"));
  expect(readFileSync(info.outputPath("marks.csv"), "utf8")).toContain("Student Ä,,,2,0,2.5,0,4.5,20,");
});

test("an endless loop does not keep a student from handing in", async ({ course, page }) => {
  await course.open();
  await course.cell("vote-once").write("while (true);");
  await page.locator("#exercise-vote-once").getByRole("link", { name: "Homework on <models>" }).click();
  await button(page, /^Stop/).click();
  await page.reload();
  await expect(page.locator(".lc-assignment-total")).toHaveText("0 of 20 points, 1 answer not checked");
  const { buffer } = await downloaded(page, () => button(page, "Download").click());
  expect(buffer.toString()).toContain("while (true);");
});
