/**
 * A lesson that was renamed or split. In the test course, "first-run" was once "beginning", and one part of it belonged to
 * "system-models", which still exists.
 */
import { deep } from "@lightcone/config/covered";
import type { Page } from "@playwright/test";
import { expect, test } from "./course.ts";
import { saveEdit } from "./saved-work.ts";

/** Follows an old address. Returns the path and anchor at which the page ends up. */
async function follow(page: Page, site: string, path: string): Promise<string> {
  await page.goto(new URL(path, site).href);
  const isThere = () => page.getByRole("heading", { level: 1 }).textContent();
  await expect.poll(isThere).toBe("A first run");
  return page.url().slice(new URL(site).origin.length);
}

test("old addresses lead to the lesson that has the part today, also under a base path @quick", async ({
  page,
  site,
  basePathSite,
}) => {
  for (const { url } of deep([basePathSite], [site, basePathSite])) {
    const today = `${new URL(url).pathname}lessons/first-run/`;
    expect(await follow(page, url, "lessons/system-models/#cell-rounds")).toBe(`${today}#cell-rounds`);
    expect(await follow(page, url, "lessons/beginning/")).toBe(today);
    expect(await follow(page, url, "lessons/beginning/#cell-rounds")).toBe(`${today}#cell-rounds`);
  }
  await page.goto(new URL("lessons/system-models/#cell-timeouts", site.url).href);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("System models");
});

test("without scripts, the old address of a renamed lesson leads to the new one", async ({
  browser,
  site,
}) => {
  const context = await browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  expect(await follow(page, site.url, "lessons/beginning/")).toBe("/lessons/first-run/");
  await context.close();
});

test("work that was saved under an earlier slug appears in the lesson", async ({ course, page }) => {
  await course.open("lessons/first-run/");
  const cell = course.cell("rounds");
  await cell.run(); // the page creates the database at its first use
  const source = 'console.log("mine");';
  await saveEdit(page, { lesson: "beginning", cell: "rounds", source });
  await page.reload();
  await expect(cell.locator.locator(".lc-listing")).toHaveText(source);
  await cell.run();
  await expect(cell.console).toHaveText("mine");
});

test("the earlier address of an embed keeps its oEmbed file, and names the current one", async ({
  request,
  site,
}) => {
  const read = async (path: string) => (await request.get(new URL(path, site.url).href)).text();
  const current = await read("embed/first-run/rounds/oembed.json");
  expect(JSON.parse(current).html).toContain("https://example.org/embed/first-run/rounds/");
  expect(await read("embed/beginning/rounds/oembed.json")).toBe(current);
  expect(await read("embed/beginning/rounds/")).toContain(
    'type="application/json+oembed" href="https://example.org/embed/first-run/rounds/oembed.json"',
  );
});
