/** Chromium prepares no page while Playwright drives it. `bench/next-lesson.bench.mjs` opens pages that are really prepared. */
import type { Page } from "@playwright/test";
import { expect, saveData, test } from "./course.ts";

const rulesOf = (page: Page) => page.locator("head > script[type=speculationrules]");

test.describe("in a lesson that is longer than three screens", () => {
  test.use({ viewport: { width: 390, height: 200 } });

  test("the browser is asked to prepare the next lesson when the reader begins to use this one", async ({
    course,
    page,
  }) => {
    await page.addInitScript(() => Object.defineProperty(navigator, "deviceMemory", { value: 8 }));
    await course.arrive("lessons/first-run/");
    await expect(page.locator("script[data-offline][data-state]")).toBeAttached();
    expect(await rulesOf(page).count()).toBe(0);
    await page.keyboard.press("Shift");
    const [{ where }] = JSON.parse((await rulesOf(page).textContent())!).prerender;
    await expect(page.locator(where.selector_matches)).toHaveAttribute("href", "/lessons/system-models/");
  });

  test("with a data saver, the browser is asked only when the reader comes near the link", async ({
    course,
    page,
  }) => {
    await page.addInitScript(saveData);
    await course.arrive("lessons/first-run/");
    await expect(page.locator("script[data-offline][data-state]")).toBeAttached();
    await page.keyboard.press("Shift");
    expect(await rulesOf(page).count()).toBe(0);
    await page.locator("a[rel=next]").scrollIntoViewIfNeeded();
    await expect(rulesOf(page)).toBeAttached();
  });
});

test("a prepared lesson lays out its first screens, and still skips far blocks", async ({ course, page }) => {
  await page.addInitScript(() => Object.defineProperty(document, "prerendering", { value: true }));
  await course.arrive("lessons/system-models/");
  const screensAboveSkipped = await page.evaluate(() => {
    const blocks = [...document.querySelectorAll("main *")];
    const skipped = blocks.find((block) => getComputedStyle(block).contentVisibility === "auto");
    return skipped!.getBoundingClientRect().top / innerHeight;
  });
  expect(screensAboveSkipped).toBeGreaterThan(2);
  await course.cell("gst").run();
});
