import type { Page } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { type Course, expect, test } from "./course.ts";
import { holdBack } from "./hold-back.ts";
import { eachSlide, projector } from "./slides.ts";

test.use({ viewport: projector });

async function present(course: Course, slide: string, lesson = "system-models") {
  await course.open(`lessons/${lesson}/#slide=${slide}`);
  await expect(course.page.locator(".lc-slide-bar")).toBeVisible();
}

const expectSlide = (page: Page, id: string) =>
  expect.poll(() => new URL(page.url()).hash).toBe(`#slide=${id}`);

test("the slides load on demand, and Escape returns to their place in the lesson @quick", async ({
  course,
  page,
}) => {
  const texts: Promise<string>[] = [];
  page.on("response", (response) => /\.(js|css)$/.test(response.url()) && texts.push(response.text()));
  const hasSlides = async () => (await Promise.all(texts)).some((text) => text.includes("data-screen"));
  await course.open();
  const button = page.getByRole("button", { name: "Present" });
  await expect(button).toBeEnabled();
  expect(await hasSlides()).toBe(false);
  await button.click();
  await expect(page.locator(".site-header")).toBeHidden();
  expect(await hasSlides()).toBe(true);
  await page.keyboard.press("End");
  await expect(page.locator(".lc-slide-title")).toHaveText("Key points");
  await page.keyboard.press("b");
  await expect(page.locator(".lc-slide-blank")).toBeVisible();
  await page.keyboard.press("PageUp"); // only ends the black screen
  await page.keyboard.press("Escape");
  await expect(page.locator("[data-screen], [data-on-slide], [data-other-part]")).toHaveCount(0);
  await expect(page.locator(".lc-takeaways")).toBeInViewport();
  await page.goBack();
  await expect(page.locator(".lc-slide-title")).toHaveText("Key points");
});

test("every slide fits in large type, has its own address, and prints on one page", async ({
  course,
  page,
}) => {
  await present(course, "title");
  const ids: string[] = [];
  for await (const { id, overflowPx, typePx } of eachSlide(page)) {
    ids.push(id);
    expect(overflowPx, id).toBeLessThanOrEqual(1);
    expect(typePx, id).toBeGreaterThanOrEqual(20);
  }
  expect(new Set(ids).size).toBe(ids.length);
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  expect(pdf.match(/\/MediaBox \[0 0 960 540\]/g)).toHaveLength(ids.length);
  await expect(page.locator(".lc-slide-title")).toHaveText("Key points");
  await present(course, "cell-three-networks/2");
  await page.reload();
  await expect(page.locator(".lc-slide-bar")).toContainText("part 2 of");
  await present(course, "gone");
  await expect(page.locator(".lc-slide-bar")).toContainText("no slide with that address");
});

test("a link that is followed while the page starts keeps its address", async ({ course, page }) => {
  await page.addInitScript(() => {
    // React adds this listener as it starts, just after Next has read the address.
    const listen = document.addEventListener.bind(document);
    document.addEventListener = (...args: Parameters<typeof listen>) => {
      if (args[0] === "animationiteration") {
        document.addEventListener = listen;
        location.hash = "#slide=question-who-errs";
      }
      listen(...args);
    };
  });
  await course.open();
  await expect(page.locator(".lc-slide-bar")).toBeVisible();
  await expectSlide(page, "question-who-errs");
  await page.keyboard.press("Home");
  await expectSlide(page, "title");
});

for (const isAnswered of [false, true])
  test(`a prediction's answer waits for a key ${isAnswered ? "with" : "without"} a saved one`, async ({
    course,
    page,
  }) => {
    const question = page.locator("#question-who-errs");
    await course.open();
    if (isAnswered) {
      await question.getByRole("radio").first().check();
      await question.locator(".lc-check").click();
    }
    await present(course, "question-who-errs");
    await expect(question.locator("> :visible")).toHaveClass(["lc-room-question"]);
    await expect(course.cell("three-networks").locator).toBeHidden();
    await page.keyboard.press("Space");
    await expect(question.locator("li:visible")).toHaveText([/In the asynchronous and in the partially/]);
    if (isAnswered) expect(await barriersInBothPalettes(page)).toEqual([]);
    await page.keyboard.press("ArrowRight");
    await expect(page.locator("#cell-three-networks .lc-scene:visible")).toBeInViewport({ ratio: 1 });
    await page.keyboard.press("Escape");
    await expect(page.locator(".lc-cover:visible")).toHaveCount(isAnswered ? 0 : 1);
  });

test("a clicker steps through a scene, even before its code arrives and from its bar", async ({
  course,
  page,
}) => {
  const scenes = await holdBack(page, "lc-scene-targets");
  await present(course, "cell-register", "first-run");
  const caption = page.locator("#cell-register .lc-scene-caption [aria-live]");
  await expect(caption).toContainText("A majority has the value");
  await expect(caption).toBeHidden();
  await page.keyboard.press("PageDown");
  scenes.release();
  await expect(caption).toContainText("Ann asks A");
  await page.locator("#cell-register").getByRole("button", { name: "Next" }).focus();
  await page.keyboard.press("PageDown");
  await expect(caption).toContainText("hears from A first");
  expect(await barriersInBothPalettes(page)).toEqual([]);
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(page.locator(".lc-slide-title")).toHaveText("Key points");
  await page.keyboard.press("PageUp");
  await expect(caption).toContainText("A majority has the value");
  await page.unrouteAll({ behavior: "ignoreErrors" });
});

test("inputs and the editor stay live, and keep their own keys", async ({ course, page }) => {
  await present(course, "cell-gst");
  const cell = course.cell("gst");
  const slider = page.getByRole("slider", { name: "GST" });
  await expect(slider).toBeEnabled();
  await slider.press("ArrowLeft");
  await expect(cell.locator.locator(".lc-scene-player")).toContainText("425");
  await page.keyboard.press("Escape");
  await page.keyboard.press("e");
  await cell.write("for (let n = 1; n <= 25; n++) console.log(`line ${n}.`); //");
  for (const key of ["b", "Space", "ArrowLeft", "Home"]) await page.keyboard.press(key);
  await expectSlide(page, "cell-gst");
  await cell.button("Run").click();
  await expect(cell.console).toContainText("line 25.");
  await page.getByRole("button", { name: "Back to the slide" }).click();
  await expect(cell.console.getByText("line 1.")).toBeInViewport();
  await page.keyboard.press("PageDown");
  await expect(cell.console.getByText("line 25.")).toBeInViewport();
});

test("one press of a clicker passes a game in which nothing happens without a move", async ({
  course,
  page,
}) => {
  await present(course, "cell-game", "scenes");
  await expect(page.locator("#cell-game .lc-scene-player")).toHaveAttribute("data-step", "0");
  await page.keyboard.press("PageDown");
  await expect(page.locator("#cell-game")).toBeHidden();
});

test("an untouched lesson prints the messages of its scenes", async ({ course, page }) => {
  await page.setViewportSize({ width: 1280, height: 400 });
  const code = page.waitForResponse(
    async (response) =>
      response.url().endsWith(".js") && (await response.text()).includes("lc-scene-targets"),
  );
  await course.open();
  await code;
  const printedArrows = () =>
    page.evaluate(() => {
      dispatchEvent(new Event("beforeprint"));
      const { length } = document.querySelectorAll(
        "#cell-gst .lc-scene-paper svg:has(.lc-sc-numbers) .lc-arrow",
      );
      dispatchEvent(new Event("afterprint"));
      return length;
    });
  await expect.poll(printedArrows).toBeGreaterThan(0);
});

test("paper has the messages of a scene that was never on the screen, and the light colors, also on a slide @quick", async ({
  course,
  page,
}) => {
  const expectColor = (within: string, color: string) =>
    expect(page.locator(`${within} .lc-diagram`).first()).toHaveCSS("--lc-node-1", color);
  await page.emulateMedia({ colorScheme: "dark" });
  await course.open();
  await expectColor("#cell-gst", "#f8d02f");
  await course.cell("gst").scene.button("Next").click();
  await expect(page.locator("#cell-gst .lc-scene-player")).toHaveAttribute("data-step");
  await expect(page.locator("#cell-three-networks .lc-scene-still").first()).toBeAttached();
  await expect(page.locator(".lc-sc-numbers")).toHaveCount(0);
  // The browser lays out the paper directly after this event.
  const arrows = await page.evaluate(() => {
    dispatchEvent(new Event("beforeprint"));
    return document.querySelectorAll("#cell-three-networks svg:has(.lc-sc-numbers) .lc-arrow").length;
  });
  expect(arrows).toBeGreaterThan(0);
  await page.emulateMedia({ media: "print" });
  await expectColor("#cell-gst", "#8d6700");
  await page.emulateMedia({ media: "screen" });
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));

  await present(course, "cell-gst");
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  await expectColor(".lc-sheets", "#8d6700");
});
