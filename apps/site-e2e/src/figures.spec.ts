/** Served figures go live one by one. A reader must not notice whether a figure is live yet. */
import type { Locator, Page } from "@playwright/test";
import { type Course, expect, test } from "./course.ts";
import { holdBack } from "./hold-back.ts";

test.use({ isLight: true, viewport: { width: 412, height: 600 }, hasTouch: true });

const stillIn = (place: Locator) => place.locator(".lc-scene-still, .lc-view-still");
const expectLive = (place: Locator) => expect(stillIn(place)).toHaveCount(0);
const expectServed = (place: Locator) => expect(stillIn(place).first()).toBeAttached();
const heightOf = (page: Page) => page.evaluate(() => document.documentElement.scrollHeight);

/** Words that only the code of scenes, and only that of other views, contains. */
const inScenes = "lc-scene-targets";
const inViews = "lc-chart-legend";

async function openAndTouch(course: Course, path?: string): Promise<void> {
  await course.open(path);
  await expect(course.page.locator(".lc-run").last()).toBeEnabled();
  await course.page.touchscreen.tap(2, 300);
}

/** A screen reader can focus and click a control without scrolling to it. */
const activate = (control: Locator) =>
  control.evaluate(async (element: HTMLElement) => {
    element.focus({ preventScroll: true });
    await Promise.resolve(); // the browser also runs microtasks between the two events
    element.click();
  });

test("a touch wakes only near figures, and far ones work all the same @quick", async ({ course, page }) => {
  await page.clock.install();
  await openAndTouch(course);
  const height = await heightOf(page);
  const pair = course.cell("slow-or-dead");
  const gst = course.cell("gst");
  const elected = course.cell("elected");
  const views = course.cell("safe-and-live").locator;

  await test.step("a jump wakes the figure at its end, and no other", async () => {
    await page.evaluate(() => (location.hash = "cell-elected"));
    await expectLive(elected.locator);
    await page.clock.runFor(5_000);
    await expectServed(gst.locator);
    await expectServed(pair.scene.locator);
  });

  await test.step("a screen reader's click on a far scene counts once, and the focus stays", async () => {
    const top = await page.evaluate(() => scrollY);
    const progress = gst.scene.locator.locator(".lc-scene-progress");
    const [step, steps] = (await progress.getAttribute("aria-label"))!.match(/\d+/g)!.map(Number);
    await activate(gst.scene.button("Back"));
    await expect(progress).toHaveAccessibleName(`Step ${step! - 1} of ${steps}`);
    await expect(gst.scene.button("Back")).toBeFocused();
    expect(await page.evaluate(() => scrollY)).toBe(top);
  });

  await test.step("Tab wakes all figures, and the page keeps its height", async () => {
    await page.keyboard.press("Shift+Tab");
    await expectLive(pair.locator);
    await expectLive(views);
    expect(await heightOf(page)).toBe(height);
  });
});

test("the keys and the focus in a served figure pass to the live one @quick", async ({ course, page }) => {
  const scenes = await holdBack(page, inScenes);
  const views = await holdBack(page, inViews);
  await openAndTouch(course, "lessons/first-run/");
  const table = course.cell("rounds");
  const { scene } = course.cell("register");

  await table.locator.getByRole("group", { name: "Table" }).focus();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Shift+Tab");
  await expectServed(table.locator);
  views.release();
  await expect(page.getByRole("combobox", { name: "Pace" })).toHaveValue("fast");
  await expect(table.locator.getByRole("group", { name: "Table" })).toBeFocused();

  await scene.button("Next").press("ArrowRight");
  await page.keyboard.down("Space");
  scenes.release();
  await page.keyboard.up("Space");
  await expect(scene.player).toHaveAttribute("data-step", "1");
  await expect(scene.button("Next")).toBeFocused();
});

test("without its code, a figure keeps its picture and says so, and the next press tries again @quick", async ({
  course,
  page,
}) => {
  for (const word of [inScenes, inViews]) (await holdBack(page, word)).fail();
  await openAndTouch(course, "lessons/first-run/");
  const table = course.cell("rounds");
  const { scene } = course.cell("register");
  await table.button("6").click();
  await expect(table.locator.getByRole("alert")).toContainText("could not be loaded");
  await expect(table.locator.getByRole("table")).toBeVisible();
  await scene.button("Next").click();
  await expect(scene.locator.getByRole("alert")).toContainText("could not be loaded");
  await expect(scene.drawings).toBeVisible();

  await page.unrouteAll();
  await scene.button("Next").click();
  await expect(scene.player).toHaveAttribute("data-step", "0");
  await expect(table.button("6")).toHaveAttribute("aria-pressed", "true");
  await expect(page.getByText("could not be loaded")).toHaveCount(0);
  course.messages.length = 0; // the browser reports the requests that failed
});

test("figures wait while the page scrolls or their text is selected, and a key wakes far ones", async ({
  course,
  page,
}) => {
  await page.clock.install();
  await openAndTouch(course);
  await course.cell("elected").scene.wake();
  await page.clock.pauseAt(Date.now() + 600_000);
  const { locator } = course.cell("gst").scene;
  await locator.scrollIntoViewIfNeeded();
  for (let frame = 0; frame < 20; frame++) {
    await page.evaluate(() => {
      scrollBy({ top: 2, behavior: "instant" });
      return new Promise((resolve) => addEventListener("scroll", () => resolve(null), { once: true }));
    });
    await page.clock.runFor(50);
  }
  await expectServed(locator);
  await page.clock.resume();
  await expectLive(locator);

  const far = course.cell("slow-or-dead").scene.locator;
  await expectServed(far);
  await far.locator(".lc-scene-caption").evaluate((caption) => getSelection()!.selectAllChildren(caption));
  await page.keyboard.press("Control");
  await expectLive(course.cell("safe-and-live").locator);
  await page.clock.runFor(5_000);
  await expectServed(far);
  await page.evaluate(() => getSelection()!.empty());
  await expectLive(far);
});

test("paper and slides get live figures, however far they are", async ({ course, page }) => {
  const far = course.cell("safe-and-live").locator;
  await openAndTouch(course);
  await expectServed(far);
  await page.emulateMedia({ media: "print" });
  await expectLive(page.locator("main"));
  await page.emulateMedia({ media: "screen" });

  await openAndTouch(course);
  await expectServed(far);
  await page.evaluate(() => (location.hash = "slide=cell-gst"));
  await expectLive(page.locator("main"));
});

test("a served picture is dimmed while it cannot follow an input", async ({ course, page }) => {
  const views = await holdBack(page, inViews);
  await openAndTouch(course, "lessons/first-run/");
  const still = course.cell("rounds").locator.locator(".lc-view-still");
  await page.getByRole("combobox", { name: "Pace" }).selectOption("fast");
  await expect(still.first()).toHaveCSS("opacity", "0.3");
  views.release();
  await expect(still).toHaveCount(0);
});
