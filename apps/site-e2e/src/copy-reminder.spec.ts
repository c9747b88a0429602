/** Safari deletes the storage of sites that a reader has not used for a week. The page recognizes it by its vendor. */
import { readFile } from "node:fs/promises";
import type { Page } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { type Course, expect, test } from "./course.ts";
import { savedEdits } from "./saved-work.ts";

test.use({ isLight: true });

const asSafari = () => Object.defineProperty(navigator, "vendor", { value: "Apple Computer, Inc." });
const reminderIn = (page: Page) => page.getByRole("region", { name: "Keep your work" });

/** Changes a cell, and waits until the change is saved and has run. */
async function work(course: Course, text: string): Promise<void> {
  const cell = course.cell("timeouts");
  await cell.write(`"${text}";`);
  await cell.run();
  await expect.poll(async () => JSON.stringify(await savedEdits(course.page))).toContain(text);
}

test("Safari's readers hear of the limit with their first edit, and one click saves a copy @quick", async ({
  course,
  page,
}) => {
  await page.addInitScript(asSafari);
  await course.open();
  const editor = course.cell("timeouts").locator.getByRole("textbox");
  await course.cell("timeouts").button("Edit").click();
  await expect(page.locator(".lc-reminder")).toHaveText("");
  await editor.fill('"my own words";');
  await expect(reminderIn(page).getByRole("status")).toContainText("seven days");
  await expect(editor).toBeFocused();

  // Both heights are measured in one task, because notices about the edit can appear at any time.
  const roomOfReminder = await reminderIn(page).evaluate((reminder) => {
    const withReminder = document.documentElement.scrollHeight;
    reminder.style.display = "none";
    const without = document.documentElement.scrollHeight;
    reminder.style.display = "";
    return withReminder - without;
  });
  expect(roomOfReminder).toBe(0);
  const editorTop = () => editor.evaluate((element) => element.getBoundingClientRect().top);
  const topBefore = await editorTop();
  const download = page.waitForEvent("download");
  await reminderIn(page).getByRole("button", { name: "Save a copy" }).click();
  const file: unknown = JSON.parse(await readFile(await (await download).path(), "utf8"));
  expect(file).toMatchObject({ format: "lightcone-saved-work", edits: [{ source: '"my own words";' }] });
  await expect(reminderIn(page)).toHaveCount(0);
  await expect(editor).toBeFocused();
  expect(await editorTop()).toBe(topBefore);
});

test("the reminder is accessible, and returns only after a week with new work", async ({ course, page }) => {
  await page.addInitScript(asSafari);
  await course.open();
  await work(course, "first");
  await expect(reminderIn(page)).toBeVisible();
  expect(await barriersInBothPalettes(page, ".lc-reminder")).toEqual([]);
  await reminderIn(page).getByRole("button", { name: "Not now" }).press("Enter");

  await page.reload();
  await work(course, "second");
  await expect(page.locator(".lc-reminder")).toHaveText("");

  await page.clock.setFixedTime(Date.now() + 8 * 24 * 3_600_000);
  await page.reload();
  await expect(reminderIn(page)).toBeVisible();
});

test("other browsers show no reminder", async ({ course, page }) => {
  await course.open();
  await work(course, "first");
  await expect(page.locator(".lc-reminder")).toHaveCount(0);
});
