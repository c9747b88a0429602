/** The code that runs cells loads on demand. Whatever the reader does first must still happen. */
import type { Page } from "@playwright/test";
import { expect, test, type Course } from "./course.ts";
import { anyScript } from "./hold-back.ts";
import { savedAnswers } from "./saved-work.ts";

// These tests are about the lesson's own code, not about the editor's.
test.use({ isLight: true });

/** Opens a lesson. No script that it asks for from then on arrives before the returned function is called. */
async function openSlowly(course: Course, path?: string): Promise<() => void> {
  await course.open(path);
  await expect(course.page.getByRole("button", { name: "Run", exact: true }).first()).toBeEnabled();
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  await course.page.route(anyScript, async (route) => {
    await arrived;
    await route.continue();
  });
  return arrive;
}

const exercise = (page: Page) => page.locator("#exercise-tight-timeout");

test("Run starts at once, and Stop or another Run replaces it @quick", async ({ course }) => {
  const arrive = await openSlowly(course);
  const cell = course.cell("timeouts");
  const other = course.cell("after-gst");
  await cell.button("Run").click();
  await expect(cell.status).toHaveText("running…");
  await cell.button("Stop").click();
  await other.button("Run").click();
  arrive();
  await expect(other.status).toHaveText("up to date");
  await expect(cell.status).toHaveText("stopped");
});

test("a slider moves at once by every step, and its cell follows", async ({ course, page }) => {
  const arrive = await openSlowly(course);
  const slider = page.getByRole("slider", { name: "GST" });
  await slider.focus();
  for (let step = 0; step < 3; step++) await page.keyboard.press("ArrowLeft");
  await expect(slider).toHaveValue("375");
  await expect(slider).toBeFocused();
  arrive();
  await expect(course.cell("gst").locator.locator(".lc-output")).toContainText("GST at 375 ms");
  await expect(slider).toHaveValue("375");
  await expect.poll(async () => (await savedAnswers(page)).map(({ answer }) => answer)).toEqual([375]);
});

test("a switch and a choice change at once, and their cell follows both", async ({ course, page }) => {
  const arrive = await openSlowly(course, "lessons/first-run/");
  const isShort = page.getByRole("switch");
  const pace = page.getByRole("combobox", { name: "Pace" });
  await isShort.click();
  await pace.selectOption("fast");
  await expect(isShort).not.toBeChecked();
  await expect(pace).toHaveValue("fast");
  arrive();
  await expect(course.cell("rounds").value).toHaveText("12");
});

test("a prediction is judged at once, and is saved", async ({ course, page }) => {
  const arrive = await openSlowly(course);
  const question = page.locator("#question-who-errs");
  await question.getByRole("radio").nth(2).check();
  await question.getByRole("button", { name: "Check" }).click();
  await course.cell("three-networks").button("Show the explanation").click();
  const verdict = course.cell("three-networks").locator.locator(".lc-quiz-verdict");
  await expect(verdict).toContainText("Correct.");
  await expect(course.cell("three-networks").locator.locator("figure").first()).toBeVisible();
  arrive();
  await expect.poll(async () => (await savedAnswers(page)).map(({ answer }) => answer)).toEqual([[2]]);
  await expect(verdict).toContainText("Correct.");
});

test("Check gives a verdict", async ({ course, page }) => {
  const arrive = await openSlowly(course);
  await exercise(page).getByRole("button", { name: "Check" }).click();
  await expect(exercise(page).getByRole("button", { name: "Stop" })).toBeVisible();
  arrive();
  await expect(exercise(page).locator(".lc-verdict-line")).toContainText("Not yet");
});

test("Edit opens the editor with the focus", async ({ course, page }) => {
  const arrive = await openSlowly(course);
  await course.cell("gst").button("Edit").click();
  arrive();
  await expect(course.cell("gst").locator.locator(".lc-light-input")).toBeFocused();
  await page.keyboard.type("// mine");
  await expect(course.cell("gst").status).toHaveText("edited");
});

test("the menu runs all cells, and the lesson can be downloaded", async ({ course, page }) => {
  const arrive = await openSlowly(course, "lessons/first-run/");
  const downloading = page.waitForEvent("download");
  const menu = page.getByRole("button", { name: "More actions for this page" });
  await menu.click();
  await expect(page.locator(".lc-menu-items")).toHaveText("Loading…");
  arrive();
  await page.getByRole("menuitem", { name: "Run all cells" }).click();
  await menu.click();
  await page.getByRole("menuitem", { name: "Download the lesson as a project" }).click();
  expect((await downloading).suggestedFilename()).toBe("first-run.zip");
  await expect(course.cell("rounds").status).toHaveText("up to date");
});

test("a file with work under an earlier slug of the lesson can be imported", async ({ course, page }) => {
  const arrive = await openSlowly(course, "lessons/first-run/");
  const edit = { cell: "rounds", id: "1", source: '"mine";', original: "", savedAt: 1, isAside: false };
  const work = { edits: [{ lesson: "beginning", ...edit }], answers: [], progress: [] };
  const file = {
    format: "lightcone-saved-work",
    version: 1,
    exportedAt: "2026-01-01T00:00:00.000Z",
    ...work,
  };
  await page.locator("input[type=file]").setInputFiles({
    name: "work.json",
    mimeType: "application/json",
    buffer: Buffer.from(JSON.stringify(file)),
  });
  arrive();
  await page.getByRole("button", { name: "Import", exact: true }).click();
  await expect(course.cell("rounds").locator.locator(".lc-listing")).toHaveText('"mine";');
  await expect(page.getByText("Imported.")).toBeVisible();
});

test("a shortcut runs a cell", async ({ course, page }) => {
  const arrive = await openSlowly(course);
  await page.keyboard.press("j");
  await page.keyboard.press("ControlOrMeta+Enter");
  const running = page.locator(".lc-cell[aria-busy=true]");
  await expect(running).toHaveCount(1);
  arrive();
  await expect(page.locator("[data-status=done]")).toHaveText("up to date");
});

test("without a connection, the page says so, and the next try works", async ({ course, page }) => {
  await openSlowly(course);
  await page.unroute(anyScript);
  await page.route(anyScript, (route) => route.abort());
  const cell = course.cell("timeouts");
  await cell.button("Run").click();
  const alert = cell.locator.getByText("This could not be loaded.");
  await expect(alert.first()).toBeVisible();
  await page.unroute(anyScript);
  await cell.run();
  await expect(alert).toHaveCount(0);
  course.messages.length = 0; // the browser reports the requests that failed
});

test("work that another tab saves appears without any action", async ({ course, page, context, site }) => {
  await course.open();
  const other = await context.newPage();
  await other.goto(new URL("lessons/system-models/", site.url).href);
  const there = other.getByRole("slider", { name: "GST" });
  await expect(there).toBeEnabled();
  await there.press("ArrowLeft");
  await expect(page.getByRole("slider", { name: "GST" })).toHaveValue("425");
});
