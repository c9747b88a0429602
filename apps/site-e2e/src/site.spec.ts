import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";

const pages = {
  home: "",
  lesson: "lessons/system-models/",
  "another lesson": "lessons/first-run/",
  scenes: "lessons/scenes/",
  map: "map/",
  labs: "labs/",
  review: "review/",
  "a review session": "review/?lessons=system-models",
  "key points": "review/key-points/",
  syllabus: "syllabus/",
  textbooks: "textbooks/",
  notebook: "notebook/",
  check: "check/",
  glossary: "glossary/",
  term: "glossary/gst/",
  claims: "claims/",
  differing: "does-not-reproduce/",
  licenses: "licenses/",
  missing: "no-such-page/",
};

/** The other pages share their frame and their styles with this one. */
const everyTime = "another lesson";

for (const [name, path] of Object.entries(pages))
  test(`axe finds no problem, and the page fits on a phone: ${name}${name === everyTime ? " @quick" : ""}`, async ({
    course,
    page,
  }) => {
    await course.open(path);
    await expect(page.getByRole("button", { name: "Search" })).toBeEnabled(); // the scripts run
    expect(await barriersInBothPalettes(page)).toEqual([]);
    const debug = await page.context().newCDPSession(page);
    const phone = { width: 360, height: 740, deviceScaleFactor: 1, mobile: true };
    await debug.send("Emulation.setDeviceMetricsOverride", phone);
    await expect.poll(() => page.evaluate(() => innerWidth)).toBe(360);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
    if (name === "missing") course.messages.length = 0; // the browser reports the status 404
  });

test("the map, the key points and the licenses open, turn off Dark Reader, and let the keyboard skip the header @quick", async ({
  course,
  page,
}) => {
  for (const [path, text] of [
    [pages.map, /map/i],
    [pages["key points"], /key points/i],
    [pages.licenses, /licenses/i],
  ] as const) {
    await course.open(path);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(text);
    await expect(page.getByRole("button", { name: "Search" })).toBeEnabled(); // the scripts run
    await expect(page.locator("head > meta[name=darkreader-lock]")).toBeAttached();
    await page.locator(".skip").press("Enter");
    await page.keyboard.press("Tab");
    await expect(page.locator("main :focus")).toBeAttached();
  }
});

test("a missing page has the status 404 and a heading @quick", async ({ page, site }) => {
  const response = await page.goto(new URL("no-such-page/", site.url).href);
  expect(response?.status()).toBe(404);
  await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
});

test("pages, assets, search, cells and editor also work under a base path", async ({
  page,
  basePathSite,
}) => {
  const misses: string[] = [];
  page.on("response", (response) => {
    if (response.status() >= 400) misses.push(response.url());
  });
  await page.goto(basePathSite.url);
  expect(new URL(page.url()).pathname).toBe("/course/");
  const button = page.getByRole("button", { name: "Search" });
  await expect(button).toBeEnabled();
  await page.keyboard.press("/");
  const dialog = page.getByRole("dialog", { name: "Search the course" });
  await dialog.getByRole("combobox").fill("system models");
  await dialog.getByRole("option", { name: /^System models Models / }).click();
  await expect(page).toHaveURL(/\/course\/lessons\/system-models\//);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("System models");
  const cell = page.locator("#cell-timeouts");
  await cell.getByRole("button", { name: "Run" }).click();
  await expect(cell.locator("[data-status]")).toHaveText("up to date");
  await cell.getByRole("button", { name: "Edit" }).click();
  await expect(cell.locator(".monaco-editor").first()).toBeVisible();
  await page.goto(`${basePathSite.url}docs/`);
  await button.click();
  await dialog.getByRole("combobox").fill("message");
  await expect(dialog.getByRole("option").first()).toHaveAttribute("href", /^\/course\/docs\//);
  expect(misses).toEqual([]);
});
