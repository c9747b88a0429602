/** Code, picture and Run stay in view together, and the code marks what a step has run. */
import type { Locator } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { type Cell, expect, test } from "./course.ts";
import { addCode, button } from "./notebook/notebook.ts";
import { devices } from "./touch/device.ts";
import { readCode } from "./light-editor.ts";

test.use({ viewport: { width: 1280, height: 720 } });

const lesson = "lessons/opponent/";

async function expectInView(...parts: readonly Locator[]): Promise<void> {
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
}

/** With one copy, only a comment is new. */
async function changeCode(cell: Cell, copies = 2): Promise<void> {
  const editor = cell.locator.locator(".lc-light-input");
  await editor.fill(`// mine\n${await readCode(editor)}`.replace("number = 1", `number = ${copies}`));
}

test.describe("with the light editor", () => {
  test.use({ isLight: true });

  test("a protocol marks the step of another cell's game, and is edited beside it @quick", async ({
    course,
    page,
  }) => {
    await course.open(lesson);
    const code = course.cell("courier");
    const { scene } = course.cell("loss");
    await scene.wake();
    const top = await page.evaluate(() => scrollY);
    await scene.button("Next").click();
    await expect(code.locator.locator('[data-ran="A ran this"]')).toContainText("onTimer: { tell");
    await scene.button("Next").click();
    await expect(code.locator.locator("[data-ran]")).toHaveAttribute("data-ran", "B ran this");
    expect(await page.evaluate(() => scrollY)).toBe(top);

    await code.edit();
    await expectInView(code.locator.locator(".lc-editor"), code.scene.drawings, code.button("Run"));
    await code.scene.button("Back").click();
    await expect(code.locator.locator("[data-ran]")).toHaveAttribute("data-ran", "A ran this");
    await changeCode(code);
    await expect(code.locator.locator("[data-ran]")).toHaveCount(0);
    await code.run();
    await expect(course.cell("loss").status).toHaveText("up to date");
    await code.scene.button("Back").press("Enter");
    await code.scene.button("Next").click();
    await expect(code.locator.locator("[data-ran]")).toContainText("onTimer: { tell");

    await code.button("Done").click();
    await expect(code.button("Edit")).toBeFocused();
    await expect(scene.drawings).toBeVisible();

    await test.step("the game follows the edit after a reload, and the lesson's version can still be won", async () => {
      const game = course.resultOf("loss");
      const note = game.locator.locator(".lc-origin");
      // Code is not trusted after a reload in the middle of its automatic run.
      await expect(note).toContainText("This shows your code");
      await course.open(lesson);
      await game.locator.scrollIntoViewIfNeeded();
      await expect(note).toContainText("This shows your code from “One messenger”.");
      await game.scene.wake(); // the button can move when the scene appears
      await game.button("Show the lesson’s version").click();
      await expect(note).toHaveAttribute("data-origin", "lesson");
      await game.scene.button("Lose a message").click();
      await expect(game.scene.caption).toContainText("You win.");
    });
  });

  test("Back closes the frame without a reload, and Done leaves no entry in the history @quick", async ({
    course,
    page,
  }) => {
    await course.open(lesson);
    const code = course.cell("courier");
    const frame = page.locator("[data-beside]");
    const hasEntry = () => page.evaluate(() => history.state?.lightconeView !== undefined);
    await expect(code.button("Edit")).toBeEnabled();
    const body = await page.evaluateHandle(() => document.body);
    // The entry of an anchor lacks the state of Next's router.
    await page.evaluate(() => (location.hash = "cell-courier"));
    for (const close of [() => page.goBack(), () => code.button("Done").click()]) {
      await code.edit();
      await expect(frame).toBeVisible();
      await expect.poll(hasEntry).toBe(true);
      await close();
      await expect(frame).toHaveCount(0);
      await expect.poll(hasEntry).toBe(false);
      await expect(page).toHaveURL(/#cell-courier$/);
    }
    await page.goBack();
    await expect(page).toHaveURL(/opponent\/$/);
    expect(await body.evaluate(({ isConnected }) => isConnected)).toBe(true);
  });

  test("a mark outlasts a new comment, and the focus follows a figure back to its place", async ({
    course,
  }) => {
    await course.open(lesson);
    const code = course.cell("courier");
    await code.edit();
    await changeCode(code, 1);
    await code.run();
    await code.scene.button("Next").click();
    await expect(code.locator.locator("[data-ran]")).toContainText("onTimer: { tell");
    await expect(code.scene.button("Code")).toBeHidden();

    const figure = course.cell("loss");
    await figure.button("Show it here").press("Enter");
    await expect(figure.locator.locator(".lc-output")).toBeFocused();
  });

  test("a failed answer is beside its scene and Check", async ({ course, page }) => {
    await course.open();
    const exercise = page.locator("#exercise-tight-timeout");
    await course
      .cell("tight-timeout")
      .write(`${"\n".repeat(40)}const settings = { periodMs: 500, timeoutMs: 40 };`);
    await button(exercise, "Check").click();
    await expectInView(
      exercise.locator(".lc-scene-bar"),
      exercise.locator(".lc-task"),
      exercise.locator(".lc-editor"),
      button(exercise, "Check"),
    );
    expect(await barriersInBothPalettes(page)).toEqual([]);
  });

  test("a failed check marks the handler of the answer", async ({ course, page }) => {
    await course.open("labs/set/");
    await button(page, "Check").click();
    await expect(page.locator('[data-ran^="A ran this for c"]')).toContainText("onRequest");
  });

  for (const [copies, moves] of [
    [1, "one move"],
    [2, "two moves"],
  ] as const)
    test(`the workbench attacks an edit in the game of another cell: ${moves}`, async ({ course, page }) => {
      await course.open(lesson);
      const code = course.cell("courier");
      await code.edit();
      await changeCode(code, copies);
      await code.button("Run").press("w");
      const workbench = page.getByRole("dialog");
      await button(workbench, "Attack my code").click();
      await expect(workbench.getByRole("group", { name: "Opponent" })).toContainText(
        `Your code lost in ${moves}.`,
      );
    });

  test("Shift+Enter in the last cell of a notebook begins another", async ({ course, page }) => {
    await course.open("notebook/");
    await addCode(page, "1 + 1;");
    await page.keyboard.press("Shift+Enter");
    await expect(course.cell("code-2").locator.getByRole("textbox")).toBeFocused();
    await expect(course.cell("code-1").value).toHaveText("2");
  });
});

test("the keyboard skips the contents, and paper leaves folded code out @quick", async ({ course, page }) => {
  await course.open(lesson);
  await expect(course.cell("courier").button("Run")).toBeEnabled();
  await page.getByRole("link", { name: "Skip to the content" }).press("Enter");
  await page.keyboard.press("Tab");
  await expect(page.locator("#cell-courier :focus")).toBeVisible();
  await page.emulateMedia({ media: "print" });
  await expect(page.locator("#cell-courier .lc-code")).toBeVisible();
  await expect(page.locator("#cell-loss .lc-scene-paper")).toBeVisible();
  await expect(page.locator("#cell-loss .lc-code")).toBeHidden();
});

test("Monaco marks a step until the reader types", async ({ course, page }) => {
  await course.open(lesson);
  const code = course.cell("courier");
  await code.edit();
  await code.scene.button("Next").click();
  const label = code.locator.locator(".lc-ran-label");
  expect(await label.evaluate((each) => getComputedStyle(each, "::after").content)).toBe('"A ran this"');
  // Monaco replaces a line when it has colored it.
  await expect(async () => {
    const line = await code.locator.locator(".view-line", { hasText: "onTimer" }).boundingBox();
    expect((await code.locator.locator(".lc-ran-edge").boundingBox())!.y).toBe(line!.y);
  }).toPass();
  await code.edit();
  await page.keyboard.press("Enter");
  await expect(code.locator.locator(".lc-ran")).toHaveCount(0);
});

for (const isLight of [true, false])
  test.describe(isLight ? "the light editor" : "Monaco", () => {
    test.use({ isLight, viewport: { width: 1280 - 15, height: 720 } }); // a scroll bar takes its share

    test("shows 72 columns everywhere", async ({ course, page }) => {
      const text = `// ${"x".repeat(69)}`;
      async function expectColumns(place: Locator) {
        const editor = place.locator(".lc-editor[data-ready=true]");
        await editor.getByRole("textbox").first().press("ControlOrMeta+A");
        await page.keyboard.insertText(text);
        const line = editor.locator(".view-line > span, .lc-light-line > span").first();
        await expect(line).toHaveText(text);
        expect(await line.evaluate((each) => each.getClientRects().length)).toBe(1);
        const numbers = isLight ? 42 : (await editor.locator(".margin").boundingBox())!.width;
        expect(numbers + (await line.boundingBox())!.width + 14).toBeLessThanOrEqual(
          (await editor.boundingBox())!.width,
        );
      }
      await course.open();
      for (const id of ["after-gst", "tight-timeout"]) {
        await course.cell(id).edit();
        await expectColumns(course.cell(id).locator);
      }
      await course.open(lesson);
      await course.cell("courier").edit();
      await expectColumns(page.locator("[data-beside]"));
      await course.cell("courier").button("Run").press("w");
      await expectColumns(page.getByRole("dialog"));
      await course.open("labs/set/");
      await expectColumns(page.locator(".lc-lab"));
    });
  });

test.describe("on a phone", () => {
  test.use(devices.phone);

  test("Run stays in reach, and leads to the scene above the code", async ({ course }) => {
    await course.open("lessons/scenes/");
    const cell = course.cell("relay");
    await cell.scene.wake();
    await cell.scene.button("Code").tap();
    await cell.edit();
    await changeCode(cell);
    await expectInView(cell.button("Run"));
    await cell.run();
    await expectInView(cell.scene.drawings);
  });
});
