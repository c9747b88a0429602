import type { Page } from "@playwright/test";
import { expect, test } from "./course.ts";

/** The distance of a section's heading from the upper edge of the window, in pixels. */
const topOf = (page: Page, id: string) =>
  page.evaluate((id) => Math.round(document.getElementById(id)!.getBoundingClientRect().top), id);

// These tests need the smooth scrolling that most readers have.
test.use({ viewport: { width: 390, height: 844 }, reducedMotion: "no-preference" });

test("an address with a place opens the lesson there", async ({ course, page }) => {
  await course.arrive("lessons/system-models/#an-election");
  await expect.poll(() => topOf(page, "an-election")).toBe(24);
  expect(await page.locator("[data-layout], [data-skipped]").count()).toBe(0);
});

test("a link to a place leads there once the text above it has its final height", async ({
  course,
  page,
}) => {
  await course.arrive("lessons/system-models/");
  await expect(page.locator(".lc-listing > pre:not(.lc-imports)").first()).toBeVisible();
  await page.evaluate(() => scrollBy(0, 1));
  await expect(page.locator("[data-layout], [data-skipped], .lc-listing > pre[style]")).toHaveCount(0);
  await page.evaluate(() => (location.hash = "#an-election"));
  await expect.poll(() => topOf(page, "an-election")).toBe(24);
});

test("a link to a place also leads there while blocks above it are still skipped", async ({
  course,
  page,
}) => {
  await course.arrive("lessons/system-models/");
  expect(await page.locator("[data-skipped]").count()).toBeGreaterThan(10);
  const link = page.locator(".course-contents a[href='#an-election']");
  await link.dispatchEvent("click");
  await expect.poll(() => topOf(page, "an-election")).toBe(24);
  expect(await page.locator("[data-layout], [data-skipped]").count()).toBe(0);
});

test("a lesson skips only far blocks, also after a click on a link to another page", async ({
  course,
  page,
}) => {
  await course.arrive("lessons/system-models/");
  await page.evaluate(() => addEventListener("click", (click) => click.preventDefault()));
  await page.locator("a[rel=prev]").dispatchEvent("click");
  expect(await page.locator(".prose > :first-child[data-skipped]").count()).toBe(0);
  expect(await page.locator(".prose > [data-skipped]").count()).toBeGreaterThan(10);
});

test("a picture in a skipped block stays as it was served until its width is known", async ({
  course,
  page,
}) => {
  await course.arrive("lessons/system-models/");
  const served = (cell: string) => page.locator(`#cell-${cell} .lc-scene-still`);
  await course
    .cell("slow-or-dead")
    .locator.evaluate((cell) => cell.closest("[data-skipped]")?.removeAttribute("data-skipped"));
  await expect(course.cell("timeouts").button("Run")).toBeEnabled();
  await page.dispatchEvent("body", "focusin"); // loads the drawing code, and lays nothing out
  await expect(served("slow-or-dead")).toHaveCount(0);
  expect(await served("elected").count()).toBeGreaterThan(0);
});
