import type { Page } from "@playwright/test";
import { afterAll, beforeAll, expect, test } from "vitest";
import { setStage, showNew, type Stage, theme } from "../../test/stage.ts";

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage(theme, "pictures.tsx");
  page = await (await stage.reader({ viewport: { width: 400, height: 800 } })).newPage();
  await page.goto("/");
});
afterAll(() => stage.close());

test.each([
  ["can scroll", "3000px"],
  ["cannot scroll", "0"],
])("a long caption does not move the slider under the pointer, if the page %s", async (_, minHeight) => {
  await showNew(page, "slider");
  await page.locator("main").evaluate((main, height) => (main.style.minHeight = height), minHeight);
  await page.locator(".lc-plot").first().waitFor();
  const slider = page.getByRole("slider");
  const captionHeight = async () => (await page.locator("figcaption").boundingBox()).height;
  const short = await captionHeight();
  const { x, y, width, height } = await slider.boundingBox();
  await page.mouse.move(x + 4, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 4 });
  await expect.poll(captionHeight).toBeGreaterThan(short + 60);
  expect(Math.abs((await slider.boundingBox()).y - y)).toBeLessThanOrEqual(1);
  await page.mouse.move(x, y + height / 2, { steps: 4 });
  await expect.poll(captionHeight).toBe(short);
  expect(Math.abs((await slider.boundingBox()).y - y)).toBeLessThanOrEqual(1);
  await page.mouse.up();
  await page.mouse.move(0, 0);
  await expect.poll(() => page.locator(".lc-frame-picture").evaluate(({ style }) => style.height)).toBe("");
});

test("statistics wait behind one control", async () => {
  await showNew(page, "sweep");
  await page.locator(".lc-headline").waitFor();
  const mean = page.getByRole("rowheader", { name: "mean" });
  expect(await mean.isVisible()).toBe(false);
  await page.getByText("Details").press("Enter");
  expect(await mean.isVisible()).toBe(true);
});

test("an opened run follows the frame, and gives the focus back when it is closed", async () => {
  await showNew(page, "openable");
  const opener = page.getByRole("button", { name: /^Open seed/ });
  await opener.click();
  await page.locator(".lc-frame + .lc-requested-run").getByRole("button", { name: "Close the run" }).click();
  expect(await opener.evaluate((button) => button.matches(":focus"))).toBe(true);
});

test("Next keeps its place at the last step, where another click changes nothing", async () => {
  await showNew(page, "short");
  await page.locator(".lc-scene").hover();
  const player = page.locator("[data-step]");
  const next = await player.getByRole("button", { name: "Next" }).boundingBox();
  const dots = player.locator(".lc-scene-progress > i");
  expect((await dots.first().boundingBox()).x - (next.x + next.width)).toBeGreaterThan(10);
  const steps = await dots.count();
  await page.mouse.click(next.x + next.width / 2, next.y + next.height / 2, { clickCount: steps });
  expect(await player.getAttribute("data-step")).toBe(String(steps - 1));
  expect(await player.locator(".lc-scene-time button").allTextContents()).toEqual(["Back", "Next", "Replay"]);
});

test("on a phone, Inspect keeps its place in the row when Scene appears", async () => {
  await showNew(page, "short");
  await page.locator(".lc-scene").hover();
  const inspect = page.locator("[data-step]").getByRole("button", { name: "Inspect" });
  const { x } = await inspect.boundingBox();
  await inspect.click();
  await page.getByRole("button", { name: "Scene", exact: true }).waitFor();
  expect((await inspect.boundingBox()).x).toBe(x);
});
