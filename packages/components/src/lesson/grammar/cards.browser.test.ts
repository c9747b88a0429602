import type { Page } from "@playwright/test";
import { afterAll, beforeAll, expect, test } from "vitest";
import { barriers } from "../../../test/barriers.ts";
import { setStage, type Stage } from "../../../test/stage.ts";

let stage: Stage;
let desktop: Page; // shared by the tests with a mouse and a keyboard
beforeAll(async () => {
  stage = await setStage("", "grammar.tsx");
  desktop = await open();
});
afterAll(() => stage.close());

const phone = { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true };

async function open(options: Parameters<Stage["reader"]>[0] = {}): Promise<Page> {
  const page = await (await stage.reader(options)).newPage();
  await page.goto("/");
  await page.locator(".lc-card[data-ready]").waitFor({ state: "attached" });
  return page;
}
const card = (page: Page) => page.locator(".lc-card");
const shown = (page: Page) => card(page).and(page.locator(":popover-open"));

test(
  "a card opens for the pointer, stays while the pointer is on it, and closes",
  { tags: "deep" },
  async () => {
    const page = desktop;
    await page.getByRole("link", { name: "bivalent" }).hover();
    await shown(page).waitFor();
    await expect.poll(() => card(page).innerText()).toBe("bivalent: Both decisions are still possible.");
    await card(page).hover();
    await expect.poll(() => shown(page).count()).toBe(1);
    await page.getByRole("heading", { name: "Words" }).hover();
    await card(page).waitFor({ state: "hidden" });
  },
);

test(
  "a card opens even if the pointer reached the link before the code loaded",
  { tags: "deep" },
  async () => {
    const page = await (await stage.reader()).newPage();
    let isPointedAt = () => {};
    const pointedAt = new Promise<void>((resolve) => (isPointedAt = resolve));
    await page.route("**/attach-cards-*.js", async (route) => {
      await pointedAt;
      await route.continue();
    });
    await page.goto("/");
    await page.getByRole("link", { name: "bivalent" }).hover();
    isPointedAt();
    await shown(page).waitFor();
  },
);

test("a card opens for the focus, closes with Escape, and adds no tab stop", async () => {
  const page = desktop;
  await page.keyboard.press("Tab");
  await shown(page).waitFor();
  await page.keyboard.press("Escape");
  await card(page).waitFor({ state: "hidden" });
  await page.keyboard.press("Tab");
  await expect
    .poll(() => shown(page).innerText())
    .toContain("Michael J. Fischer and Nancy A. Lynch. Impossibility");
  await page.keyboard.press("Tab");
  await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toContain("section 3");
});

test("screen readers get the definition with the term", async () => {
  const page = desktop;
  const word = page.getByRole("link", { name: "bivalent" });
  const id = await word.getAttribute("aria-describedby");
  await expect
    .poll(() => page.locator(`[id="${id}"]`).textContent())
    .toContain("Both decisions are still possible.");
});

test("the first tap opens the card, the second follows the link", { tags: "deep" }, async () => {
  const page = await open(phone);
  const citation = page.getByRole("link", { name: "(Fischer and Lynch 1985, section 3)" });
  await citation.tap();
  await shown(page).waitFor();
  expect(new URL(page.url()).hash).toBe("");
  const box = (await card(page).boundingBox())!;
  expect(box.x).toBeGreaterThanOrEqual(0);
  expect(box.x + box.width).toBeLessThanOrEqual(360);
  await citation.tap();
  expect(new URL(page.url()).hash).toBe("#reference-flp85");
  await card(page).waitFor({ state: "hidden" });
});

test.each(["light", "dark"] as const)(
  "axe finds no problems while a card is open: %s",
  { tags: "deep" },
  async (colorScheme) => {
    const page = desktop;
    await page.emulateMedia({ colorScheme });
    await page.getByRole("link", { name: "(Fischer and Lynch 1985)" }).hover();
    await shown(page).waitFor();
    const rules = colorScheme === "dark" ? ["color-contrast"] : undefined; // the themes differ only in colors
    expect(await barriers(page, "html", rules)).toEqual([]);
  },
);
