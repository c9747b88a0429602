import type { Page } from "@playwright/test";
import { expect, test } from "./course.ts";

/** The distance of a section's heading from the upper edge of the window, in pixels. */
const topOf = (page: Page, id: string) =>
  page.evaluate((id) => Math.round(document.getElementById(id)!.getBoundingClientRect().top), id);

// These tests need the smooth scrolling that most readers have.
test.use({ viewport: { width: 390, height: 844 }, reducedMotion: "no-preference" });

test("an address with a place opens the lesson there", async ({ course, page }) => {
  await course.open("lessons/system-models/#an-election");
  await expect.poll(() => topOf(page, "an-election")).toBe(24);
});

test("a link to a place leads there", async ({ course, page }) => {
  await course.open("lessons/system-models/");
  const link = page.locator(".course-contents a[href='#an-election']");
  await link.dispatchEvent("click");
  await expect.poll(() => topOf(page, "an-election")).toBe(24);
});

test("a lesson lays out all its blocks, because a screen reader gets stuck in skipped ones @quick", async ({
  course,
  page,
}) => {
  await course.open("lessons/system-models/");
  await expect(page.locator("#cell-elected")).toBeAttached();
  const skipped = await page
    .locator("main *")
    .evaluateAll((all) =>
      all.filter((one) => getComputedStyle(one).contentVisibility === "auto").map(({ tagName }) => tagName),
    );
  expect(skipped).toEqual([]);
});
