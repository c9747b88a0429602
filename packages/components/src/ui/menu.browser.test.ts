/** The menu of a cell and its panels: by keyboard, by pointer, and with assistive technology. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { barriers } from "../../test/barriers.ts";
import { showNew, openLesson, setStage, type Stage } from "../../test/stage.ts";

let stage: Stage;
let page: Page;
let cell: ReturnType<Awaited<ReturnType<typeof openLesson>>["cell"]>;
let name: string;
beforeAll(async () => {
  stage = await setStage();
  const lesson = await openLesson(await stage.reader({ viewport: { width: 360, height: 780 } }));
  page = lesson.page;
  cell = lesson.cell("vote");
});
beforeEach(async () => {
  name = await showNew(page);
});
afterAll(() => stage.close());

/** The accessible name or text of the focused element. */
const focused = () =>
  page.evaluate(() => {
    const { activeElement } = document;
    return activeElement?.getAttribute("aria-label") ?? activeElement?.textContent ?? "";
  });
const menu = () => cell.root.getByRole("menu");
const more = () => cell.root.getByRole("button", { name: "More actions for Cell 2" });

async function press(...keys: readonly string[]) {
  for (const key of keys) await page.keyboard.press(key);
  return focused();
}

describe("the menu", () => {
  beforeEach(async () => {
    await cell.write("const votes = 9;");
    await more().click();
    await menu().waitFor(); // its code is loaded at the first use
    await press("Escape");
  });

  test("opens with arrow keys, Enter and Space, at the first or last item", { tags: "deep" }, async () => {
    expect(await press("ArrowDown")).toBe("Compare with the lesson’s code");
    await expect.poll(() => more().getAttribute("aria-expanded")).toBe("true");
    expect(await press("Escape")).toBe("More actions for Cell 2");
    await expect.poll(() => more().getAttribute("aria-expanded")).toBe("false");
    expect(await press("ArrowUp")).toBe("Show the source of imported packages");
    expect(await press("Escape", "Enter")).toBe("Compare with the lesson’s code");
    expect(await press("Escape", "Space")).toBe("Compare with the lesson’s code");
  });

  test("moves with arrow keys, Home, End and first letters, and wraps around", { tags: "deep" }, async () => {
    expect(await press("ArrowDown", "ArrowDown")).toBe("Reset to the lesson’s code");
    expect(await press("End")).toBe("Show the source of imported packages");
    expect(await press("ArrowDown")).toBe("Compare with the lesson’s code");
    expect(await press("ArrowUp")).toBe("Show the source of imported packages");
    expect(await press("Home")).toBe("Compare with the lesson’s code");
    expect(await press("r")).toBe("Reset to the lesson’s code");
    expect(await press("r", "x")).toBe("Reset to the lesson’s code");
  });

  test("does not activate a disabled item", { tags: "deep" }, async () => {
    expect(await press("ArrowDown", "o")).toBe("Other versions (0)");
    expect(await press("Enter")).toBe("Other versions (0)");
    await expect.poll(() => menu().isVisible()).toBe(true);
    await cell.root.getByRole("menuitem", { name: "Other versions" }).click({ force: true });
    await expect.poll(() => menu().isVisible()).toBe(true);
  });

  test("closes when the focus leaves it or the reader clicks elsewhere", { tags: "deep" }, async () => {
    await press("ArrowDown", "Tab");
    await expect.poll(() => menu().count()).toBe(0);
    await more().click();
    await expect.poll(() => menu().isVisible()).toBe(true);
    await page.getByRole("heading", { name: "Votes" }).click();
    await expect.poll(() => menu().count()).toBe(0);
  });

  test("goes back to its button with Shift+Tab", { tags: "deep" }, async () => {
    expect(await press("ArrowDown", "Shift+Tab")).toBe("More actions for Cell 2");
    await expect.poll(() => menu().count()).toBe(0);
  });

  test("activates an item with Enter, and gets the focus back from the panel", async () => {
    await press("ArrowDown", "Enter");
    await cell.panel.waitFor();
    await expect.poll(focused).toContain("Your version and the lesson’s code");
    await expect.poll(() => cell.panel.textContent()).toContain("1 line added, 3 lines removed.");
    await press("Escape");
    await expect.poll(focused).toBe("More actions for Cell 2");
    await expect.poll(() => cell.panel.count()).toBe(0);
  });

  test("fits a page of 360 pixels", { tags: "deep" }, async () => {
    await more().click();
    const box = await menu().boundingBox();
    expect(box!.x).toBeGreaterThanOrEqual(0);
    expect(box!.x + box!.width).toBeLessThanOrEqual(360);
  });
});

test("the focus stays in the cell when the focused element disappears", { tags: "deep" }, async () => {
  await cell.write("const votes = 9;");
  await cell.button("Reset").click();
  await cell.choose("Other versions (1)");
  await cell.panel.getByRole("button", { name: /^Delete/ }).click();
  await expect.poll(() => cell.panel.textContent()).toContain("There are no other versions.");
  await expect.poll(() => cell.panel.evaluate((panel) => panel === document.activeElement)).toBe(true);
  await press("Escape");
  await cell.write("const votes = 8;");
  await page.goto(`/?changed&what=${name}`);
  await cell.button("Keep mine").click();
  await expect.poll(focused).toBe("More actions for Cell 2");
});

/** The problems that axe finds in the cell and at the end of the lesson. */
const complaints = () => barriers(page);

test("axe finds no problems in the menu, the panels and the import", { tags: "deep" }, async () => {
  await cell.write("const votes = 9;\nvotes >= quorum;");
  await more().click();
  await menu().waitFor();
  expect(await complaints()).toEqual([]);
  await press("Escape");
  await cell.choose("Compare with the lesson’s code");
  await cell.panel.waitFor();
  expect(await complaints()).toEqual([]);
  await cell.button("Reset").click();
  await cell.choose("Other versions (1)");
  await cell.panel.getByText("Version of").click();
  expect(await complaints()).toEqual([]);
  await cell.panel.getByRole("button", { name: /^Restore/ }).click();

  await page.goto(`/?changed&what=${name}`);
  await cell.button("Compare and merge").click();
  await cell.panel.getByRole("group", { name: /Conflict/ }).waitFor();
  expect(await complaints()).toEqual([]);
  const file = {
    format: "lightcone-saved-work",
    version: 1,
    edits: [{ lesson: name, cell: "vote", source: "1;", original: "1;", savedAt: 1, isAside: false }],
    answers: [],
    progress: [],
  };
  await page.locator("input[type=file]").setInputFiles({
    name: "work.json",
    mimeType: "application/json",
    buffer: Buffer.from(JSON.stringify(file)),
  });
  await page.getByRole("radio", { name: "Keep the one in this browser" }).waitFor();
  expect(await complaints()).toEqual([]);
});
