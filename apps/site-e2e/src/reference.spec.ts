import type { Route } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";

test.describe("the search", () => {
  test("lists definitions and sections, and arrow keys and Enter lead to a paragraph", async ({
    course,
    page,
  }) => {
    await course.open("");
    const button = page.getByRole("button", { name: "Search" });
    await expect(button).toBeEnabled();
    await page.keyboard.press("/");
    const dialog = page.getByRole("dialog", { name: "Search the course" });
    const field = dialog.getByRole("combobox");
    await expect(field).toBeFocused();
    await page.keyboard.type("indistingishable execution"); // with a typing mistake
    const options = dialog.getByRole("option");
    await expect(options.first()).toHaveAccessibleName(/^indistinguishable Glossary /);
    await expect(options.first()).toHaveAttribute("aria-selected", "true");
    expect(await barriersInBothPalettes(page)).toEqual([]);
    await page.keyboard.press("ArrowDown");
    const second = options.nth(1);
    await expect(second).toHaveAccessibleName(/^Slow or dead\? System models /);
    await expect(second).toHaveAttribute("aria-selected", "true");
    await expect(field).toHaveAttribute("aria-activedescendant", (await second.getAttribute("id"))!);
    await page.keyboard.press("Enter");
    await expect(page).toHaveURL(/\/lessons\/system-models\/#slow-or-dead/);
    await expect(page.getByText("The two executions are")).toBeInViewport();

    await page.goBack();
    await button.click();
    await expect(field).toHaveValue("indistingishable execution");
    await page.keyboard.type("clock"); // the words are selected
    await expect(field).toHaveValue("clock");
  });

  test("finds names in code, reports when there are no results, and Escape closes it @quick", async ({
    course,
    page,
  }) => {
    await course.open("");
    const button = page.getByRole("button", { name: "Search" });
    await button.click();
    const dialog = page.getByRole("dialog", { name: "Search the course" });
    await dialog.getByRole("combobox").fill("wronglySusp");
    await expect(dialog.getByRole("status")).toHaveText("1 result");
    await expect(dialog.getByRole("option")).toHaveAttribute("href", "/lessons/system-models/#cell-timeouts");
    await dialog.getByRole("combobox").fill("xyzzyplugh");
    await expect(dialog.getByRole("status")).toHaveText(/^No results for “xyzzyplugh”/);
    await page.keyboard.press("Escape");
    await expect(dialog).toHaveCount(0);
    await expect(button).toBeFocused();
  });

  test("adds late guides below the chosen result, and lists them first in the manual @quick", async ({
    course,
    page,
  }) => {
    const request = new Promise<Route>(
      (resolve) => void page.route("**/docs/search.json*", resolve, { times: 1 }),
    );
    await course.open("");
    const button = page.getByRole("button", { name: "Search" });
    await button.click();
    const dialog = page.getByRole("dialog", { name: "Search the course" });
    const field = dialog.getByRole("combobox");
    const options = dialog.getByRole("option");
    const guides = await request;
    await field.fill("xyzzyplugh");
    await expect(dialog.getByRole("status")).toHaveText("Searching …");

    await guides.fulfill({ body: "Not found" });
    await expect(dialog.getByRole("alert")).toBeVisible();
    await expect(dialog.getByRole("status")).toBeEmpty();
    await field.fill("how do I overlay two runs");
    const chosen = (await options.first().getAttribute("href"))!;
    await dialog.getByRole("button", { name: "Try again" }).press("Enter");
    await expect(options.nth(1)).toHaveAccessibleName(/^Explore a run on the page .*overlays two runs/);
    await expect(options.first()).toHaveAttribute("href", chosen);

    await field.fill("overlay runs");
    await field.press("Enter");
    await expect(page).toHaveURL(/\/docs\/debugging\/#explore-a-run-on-the-page/);
    await button.click();
    await field.fill("message");
    await expect(dialog.getByRole("status")).toHaveText(/results/);
    await expect(options.first()).toHaveAttribute("href", /^\/docs\//);
  });

  test("opens with a slash, unless the reader has turned off single keys", async ({ course, page }) => {
    await page.addInitScript(() => {
      if (top === self) localStorage.setItem("lightcone-single-keys", "off"); // the sandbox has no storage
    });
    await course.open("");
    await expect(page.getByRole("button", { name: "Search" })).toBeEnabled();
    const dialog = page.getByRole("dialog", { name: "Search the course" });
    await page.evaluate(() =>
      addEventListener("keydown", ({ key, defaultPrevented }) => {
        document.title = `${key} ${defaultPrevented}`;
      }),
    );
    await page.keyboard.press("/");
    await expect(page).toHaveTitle("/ false");
    await page.keyboard.press("ControlOrMeta+k");
    await expect(dialog.getByRole("combobox")).toHaveValue("");
    await page.keyboard.type("a/b"); // in the field, a slash is text
    await expect(dialog.getByRole("combobox")).toHaveValue("a/b");
  });

  test("loads nothing before its first use", async ({ course, page }) => {
    const loaded: string[] = [];
    page.on("request", (request) => loaded.push(new URL(request.url()).pathname));
    await course.open("");
    await page.waitForLoadState("networkidle");
    expect(loaded).not.toContain("/search.json");
  });
});

test("a term leads to its own page, and from there to the lesson that introduces it @quick", async ({
  course,
  page,
}) => {
  await course.open();
  await expect(page.locator("a.lc-term").first()).toHaveAttribute("href", "/glossary/light-cone/");
  await course.open("glossary/gst/");
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("global stabilization time");
  await expect(page.getByText("Source:")).toContainText("Consensus in the presence of partial synchrony");
  const first = page.getByRole("listitem").filter({ hasText: "Introduced in" }).getByRole("link");
  await expect(first).toHaveAttribute("href", "/lessons/system-models/#a-bound-that-begins-later");
  await course.open("glossary/#term-gst"); // the address in earlier releases
  await expect(page.locator("#term-gst")).toBeInViewport();
});

test.describe("claims", () => {
  test("have their published and computed figures @quick", async ({ course, page }) => {
    await course.open("claims/");
    const claim = page.locator('[id="claim-wars.visibility"]');
    await claim.getByText("Published and computed figures").click();
    const row = claim.getByRole("row").filter({ hasText: "profile lnkd-disk, r 1, w 1" });
    await expect(row.getByRole("cell").nth(1)).toHaveText("45.5");
    await expect(row.getByRole("cell").last()).toHaveText("holds");
  });

  test("that do not reproduce have their own page", async ({ course, page }) => {
    await course.open("does-not-reproduce/");
    await expect(page.getByText("gossip.average-site-of-push")).toBeVisible();
    await expect(page.getByText("wars.visibility")).toHaveCount(0);
  });
});

test("a citation shows its work on hover, and links to the references", async ({ course, page }) => {
  await course.open();
  const citation = page.getByRole("link", { name: /Fischer, Lynch and Paterson 1985/ }).first();
  const card = page.locator(".lc-card");
  await expect(async () => {
    await page.mouse.move(0, 0); // the scripts of the page may not run yet
    await citation.hover();
    await expect(card).toBeVisible({ timeout: 2_000 });
  }).toPass();
  await expect(card).toContainText("Impossibility of distributed consensus with one faulty process");
  await page.keyboard.press("Escape");
  await expect(card).toBeHidden();
  await citation.click();
  await expect(page).toHaveURL(/#reference-flp85$/);
  await expect(page.locator("#reference-flp85")).toBeInViewport();
});

test("sitemap and cards have full addresses that exist", async ({ page, site }) => {
  const sitemap = await (await page.request.get(new URL("sitemap.xml", site.url).href)).text();
  const paths = [...sitemap.matchAll(/<loc>([^<]+)<\/loc>/g)].map(([, url]) => new URL(url!).pathname);
  expect(paths).toContain("/lessons/system-models/");
  for (const path of paths)
    expect((await page.request.get(new URL(path, site.url).href)).status(), path).toBe(200);
  await page.goto(new URL("lessons/system-models/", site.url).href);
  const image = await page.locator('meta[property="og:image"]').getAttribute("content");
  const card = await page.request.get(new URL(new URL(image!).pathname, site.url).href);
  expect(card.headers()["content-type"]).toBe("image/png");
});
