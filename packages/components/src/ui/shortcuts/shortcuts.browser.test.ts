/** The shortcuts of the page in a real browser: the list, their effects, and where they are ignored. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { barriers } from "../../../test/barriers.ts";
import { showNew, setStage, type Stage } from "../../../test/stage.ts";
import { readCode } from "../../../test/read-code.ts";

let stage: Stage;
let page: Page;
beforeAll(async () => {
  stage = await setStage("", "editing-page.tsx");
  page = await (await stage.reader({ viewport: { width: 1000, height: 400 } })).newPage();
  await page.goto("/");
});
beforeEach(async () => {
  await showNew(page);
  await page.getByRole("button", { name: "Keyboard shortcuts" }).waitFor();
  await page.locator(".lc-run:enabled").first().waitFor(); // cells become interactive a little later than the page
});
afterAll(() => stage.close());

const dialog = () => page.getByRole("dialog", { name: "Keyboard shortcuts" });
/** The focused cell, and the text of the focused element in it. */
const focused = () =>
  page.evaluate(() => {
    const { activeElement } = document;
    return `${activeElement?.closest(".lc-cell")?.id ?? "page"}: ${activeElement?.textContent}`;
  });

test(
  "a question mark or the button shows all shortcuts; Escape closes the list",
  { tags: "deep" },
  async () => {
    const button = page.getByRole("button", { name: "Keyboard shortcuts" });
    await page.keyboard.press("Shift+?");
    await dialog().waitFor();
    for (const text of [
      "Run the cell",
      "Stop the run",
      "Move the time cursor by one event",
      "Compare your code",
      "Format the code",
    ])
      await expect.poll(() => dialog().textContent()).toContain(text);
    expect(await barriers(page, "dialog")).toEqual([]);
    await page.keyboard.press("Escape");
    await expect.poll(() => dialog().count()).toBe(0);
    await button.focus();
    await page.keyboard.press("Enter");
    await dialog().waitFor();
    await page.keyboard.press("Enter"); // on Close
    await expect.poll(() => dialog().count()).toBe(0);
    await expect.poll(() => button.evaluate((element) => element === document.activeElement)).toBe(true);
  },
);

test("j and k move between cells and stop at the ends", async () => {
  const places: string[] = [];
  for (const key of ["j", "j", "j", "j", "k", "k", "k"]) {
    await page.keyboard.press(key);
    places.push((await focused()).split(":")[0]!);
  }
  const first = "cell-share";
  const second = "cell-use";
  const third = "cell-free";
  expect(places.slice(-5)).toEqual([third, third, second, first, first]);
  const box = await page.locator(`#${first} .lc-run`).boundingBox();
  expect(box!.y).toBeGreaterThanOrEqual(0);
});

test("e edits the cell, and d and r compare and reset it only if it was edited", async () => {
  const cell = page.locator("#cell-use");
  await cell.getByRole("button", { name: "Run" }).focus();
  await page.keyboard.press("d");
  await page.keyboard.press("r");
  await expect.poll(() => cell.locator(".lc-panel").count()).toBe(0);
  await page.keyboard.press("e");
  await cell.locator(".lc-light-input").fill("const part = 9;");
  await page.keyboard.press("Escape");
  await page.keyboard.press("d");
  await cell.locator(".lc-panel").waitFor();
  await page.keyboard.press("Escape");
  await page.keyboard.press("r");
  await expect.poll(() => readCode(cell.locator(".lc-light-input"))).toContain("share(8)");
  await cell.getByRole("button", { name: "Undo reset" }).waitFor();
});

test("single-key shortcuts can be turned off and stay off", { tags: "deep" }, async () => {
  await page.keyboard.press("Shift+?");
  await dialog().getByRole("checkbox").uncheck();
  await page.keyboard.press("Escape");
  await expect.poll(() => page.locator("dialog").count()).toBe(0); // the closed dialog keeps the focus until it is removed
  const before = await focused();
  for (const key of ["j", "Shift+?"]) await page.keyboard.press(key);
  expect([await dialog().count(), await focused()]).toEqual([0, before]);
  await page.reload();
  await page.getByRole("button", { name: "Keyboard shortcuts" }).waitFor();
  await page.keyboard.press("Shift+?");
  await expect.poll(() => dialog().count()).toBe(0);
  await page.getByRole("button", { name: "Keyboard shortcuts" }).click();
  await expect.poll(() => dialog().getByRole("checkbox").isChecked()).toBe(false);
});
