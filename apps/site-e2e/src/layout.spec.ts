/** The edges of a lesson's blocks, its shared folds, and the header on a phone. */
import { expect, test } from "./course.ts";
import { savedEdits } from "./saved-work.ts";

test.use({ isLight: true });

test("blocks share their edges, and a phone has its header in one row @quick", async ({ course, page }) => {
  await course.open();
  const edges = await page
    .locator(".prose > :is(.lc-cell, .lc-quiz, .lc-exercise)")
    .evaluateAll((blocks: HTMLElement[]) =>
      blocks.map((block) => `${block.offsetLeft} ${block.offsetWidth}`),
    );
  expect(new Set(edges).size).toBe(1);

  await page.setViewportSize({ width: 360, height: 740 });
  const header = page.locator(".site-header");
  expect((await header.boundingBox())!.height).toBeLessThan(60);
  await expect(header.getByLabel("Colors")).toBeInViewport({ ratio: 1 });
  await header.getByRole("button", { name: "Menu" }).click();
  await expect(header.getByRole("link", { name: "Docs" })).toBeInViewport({ ratio: 1 });
});

test("neighboring folds are one, which opens for an address and for a saved edit @quick", async ({
  course,
  page,
}) => {
  await course.open("lessons/opponent/");
  const cell = course.cell("excess");
  await expect(page.locator(".lc-shared-fold summary")).toHaveText(
    "Code (2 cells): A bound · A longer delay",
  );
  await expect(cell.locator).toBeHidden();
  await expect(cell.locator.locator(".lc-listing span")).toHaveCount(0);

  await page.evaluate(() => (location.hash = "cell-excess"));
  await expect(cell.locator).toBeInViewport();
  await expect(cell.locator.locator(".lc-token-keyword").first()).toHaveText("const");
  await cell.write("const excessMs = 99;");
  await expect.poll(async () => (await savedEdits(page)).length).toBe(1);
  await page.locator(".lc-shared-fold summary").click();
  await expect(cell.locator.locator(".lc-editor")).toHaveCount(0);

  await course.open("lessons/opponent/");
  await expect(cell.locator.getByText("const excessMs = 99;")).toBeVisible();
});

test("the keys stop once at a closed fold, and at each cell of an open one", async ({ course, page }) => {
  await course.open("lessons/opponent/");
  await expect(course.cell("late").button("Run")).toBeEnabled();
  await course.cell("late").button("Run").press("j");
  await expect(page.locator(".lc-shared-fold summary")).toBeFocused();
  await page.keyboard.press("Enter");
  for (const id of ["bound", "excess"]) {
    await page.keyboard.press("j");
    await expect(course.cell(id).button("Run")).toBeFocused();
  }
});
