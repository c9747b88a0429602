/** A reader types before Monaco has arrived. The light editor takes the keys, and hands over to Monaco. */
import type { Locator, Page } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";
import { holdBack } from "./hold-back.ts";
import { expectCode } from "./light-editor.ts";

const holdBackMonaco = (page: Page) => holdBack(page, "MonacoEnvironment");

test.afterEach(({ page }) => page.unrouteAll({ behavior: "ignoreErrors" }));

const lightIn = (part: Locator) => part.locator(".lc-light-input");
const monacoIn = (part: Locator) => part.locator(".monaco-editor.focused");
const lineWith = (part: Locator, text: string) =>
  part.locator(".lc-light-line, .view-line").filter({ hasText: text });

/** The place of a line's first letter on the screen. */
const placeOf = (line: Locator) =>
  line.evaluate((element) => {
    const range = new Range();
    range.selectNodeContents(document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode()!);
    const { x, y } = range.getBoundingClientRect();
    return { x, y };
  });

async function expectPlace(line: Locator, before: { x: number; y: number }) {
  const { x, y } = await placeOf(line);
  expect(Math.abs(x - before.x), "the move to the side").toBeLessThanOrEqual(1);
  expect(Math.abs(y - before.y), "the move up or down").toBeLessThanOrEqual(1);
}

/** Runs in the page. Resolves when Monaco is ready and has looked for a pause so often that only a composition can stop it. */
const manyChecksForPause = () =>
  new Promise<void>((resolve) => {
    const later = window.setTimeout;
    let checks = 0;
    window.setTimeout = ((run: TimerHandler, ms?: number) => {
      if (ms === 50 && ++checks === 20) resolve();
      return later(run, ms);
    }) as typeof later;
  });

const longCode = Array.from({ length: 90 }, (_, line) => `// line_${line}_ ${"word ".repeat(30)}`).join("\n");

test("the keys right after Edit are kept, with their selection and their undo history @quick", async ({
  course,
  page,
}) => {
  const monaco = await holdBackMonaco(page);
  await course.open();
  const cell = course.cell("timeouts");
  await cell.button("Edit").click();
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.type("10 +");
  await page.keyboard.press("Tab");
  await page.keyboard.type("23");
  await page.keyboard.press("Shift+ArrowLeft");
  await expectCode(lightIn(cell.locator), "10 +  23");

  monaco.release();
  await expect(monacoIn(cell.locator)).toBeVisible();
  const lines = cell.locator.locator(".view-lines");
  await page.keyboard.press("Shift+ArrowLeft"); // the selection still grows to the left
  await page.keyboard.type("5");
  await expect(lines).toHaveText("10 + 5");
  await expect(cell.status).not.toHaveText("up to date");
  for (const text of ["10 + 23", "10 +", "10"]) {
    await page.keyboard.press("ControlOrMeta+Z");
    await expect(lines).toHaveText(text);
  }
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(cell.value).toHaveText("10");
  await page.keyboard.press("ControlOrMeta+Z");
  await expect(cell.button("Reset")).toBeHidden();
});

test("nothing moves when Monaco arrives in a long cell, and Redo still works", async ({ course, page }) => {
  const monaco = await holdBackMonaco(page);
  await course.open();
  const cell = course.cell("timeouts");
  await cell.button("Edit").click();
  await lightIn(cell.locator).fill(longCode);
  await page.keyboard.press("Home");
  await page.keyboard.insertText("undone");
  await page.keyboard.press("ControlOrMeta+Z");
  await expectCode(lightIn(cell.locator), longCode);
  expect(await barriersInBothPalettes(page, "#cell-timeouts")).toEqual([]);
  const line = await placeOf(lineWith(cell.locator, "line_80_"));
  const button = await cell.button("Run").boundingBox();

  monaco.release();
  await expect(monacoIn(cell.locator)).toBeVisible();
  await expectPlace(lineWith(cell.locator, "line_80_"), line);
  expect(await cell.button("Run").boundingBox()).toEqual(button);
  await page.keyboard.press("ControlOrMeta+Shift+Z");
  await expect(lineWith(cell.locator, "line_89_")).toContainText("undone");
});

test("a lab takes keys at once, and Monaco waits for the end of a composition", async ({ course, page }) => {
  const monaco = await holdBackMonaco(page);
  await course.open("labs/set/");
  const pane = page.locator(".lc-pane-code");
  await lightIn(pane).fill(`${longCode}\n// last_`);
  const input = await page.context().newCDPSession(page);
  await input.send("Input.imeSetComposition", { text: "に", selectionStart: 1, selectionEnd: 1 });

  monaco.release();
  await page.evaluate(manyChecksForPause);
  await expect(lightIn(pane)).toBeFocused();
  const line = await placeOf(lineWith(pane, "last_"));

  await input.send("Input.insertText", { text: "日本" });
  await expect(monacoIn(pane)).toBeVisible();
  await expectPlace(lineWith(pane, "last_"), line);
  await page.keyboard.type("!");
  await expect(lineWith(pane, "last_")).toHaveText("// last_日本!");
});

test("a workbench gets the keys that were typed while it loaded, and shares them with its cell", async ({
  course,
  page,
}) => {
  const monaco = await holdBackMonaco(page);
  await course.open();
  const cell = course.cell("timeouts");
  await cell.button("Edit").click();
  await lightIn(cell.locator).fill("1;");
  await page.keyboard.press("Escape");
  let release = () => {};
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route("**/_next/static/chunks/*.js*", (route) => released.then(() => route.fallback()));
  await page.keyboard.type("w// red");
  await page.keyboard.press("Backspace");
  await page.keyboard.press("Enter");
  release();
  const workbench = page.getByRole("dialog");
  await expectCode(lightIn(workbench), "// re\n1;");

  monaco.release();
  await expect(monacoIn(workbench)).toBeVisible();
  await page.keyboard.type("4");
  await workbench.getByRole("button", { name: "Close the workbench" }).click();
  await expect(cell.locator.locator(".view-line")).toHaveText(["// re", "41;"]);
});

test("Monaco leaves the focus and the page where the reader has gone", async ({ course, page }) => {
  const monaco = await holdBackMonaco(page);
  await course.open();
  await course.cell("timeouts").button("Edit").click();
  const elsewhere = course.cell("after-gst").button("Run");
  await elsewhere.focus();
  const place = await elsewhere.boundingBox();
  monaco.release();
  await expect(course.cell("timeouts").locator.locator(".monaco-editor").first()).toBeAttached();
  await expect(elsewhere).toBeFocused();
  expect(await elsewhere.boundingBox()).toEqual(place);
});

test("if Monaco cannot be loaded, the light editor stays and says so", async ({ course, page }) => {
  const monaco = await holdBackMonaco(page);
  await course.open();
  const cell = course.cell("timeouts");
  await cell.button("Edit").click();
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.type("6 *");
  monaco.fail();
  await expect(cell.locator.locator(".lc-editor-hint")).toContainText("Types could not be loaded.");
  await page.keyboard.type(" 7");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(cell.value).toHaveText("42");
  await page.keyboard.press("Tab");
  await expect(cell.button("Run")).toBeFocused();
  const unexpected = course.messages.splice(0).filter((message) => !message.includes("ERR_FAILED"));
  expect(unexpected).toEqual([]);
});
