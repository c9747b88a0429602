/** A reader edits a cell, and the figures that use it follow. */
import { barriersInBothPalettes } from "./barriers.ts";
import { type Cell, expect, test } from "./course.ts";
import { readCode } from "./light-editor.ts";

test.use({ isLight: true });

const lesson = "lessons/opponent/";
const noteOf = ({ locator }: Cell) => locator.locator(".lc-origin");

async function runEdit(cell: Cell, before: string, after: string, status?: RegExp): Promise<void> {
  await cell.edit();
  const editor = cell.locator.locator(".lc-light-input");
  await editor.fill((await readCode(editor)).replace(before, after));
  await cell.run(status);
}

test("the nearest figure shows the error of an edit, and another one leads to the mistake", async ({
  course,
  page,
}) => {
  await course.open(lesson);
  const code = course.cell("courier");
  const game = course.resultOf("loss");
  await runEdit(code, "[{ knows: true }] }", "[{ knows: yes }] }", /^fails in /);
  await expect(game.failure).toContainText("yes is not defined.");
  await expect(game.failure.locator("a[href='#cell-loss']")).toHaveCount(0);

  const other = course.resultOf("late");
  await other.locator.scrollIntoViewIfNeeded();
  await expect(noteOf(other)).toContainText(
    "so this is the lesson’s version. See line 12 of “One messenger”.",
  );
  await expect(other.locator.locator(".lc-output > :first-child")).toHaveClass("lc-origin");
  expect(await barriersInBothPalettes(page)).toEqual([]);
  await noteOf(other).getByRole("link").click();
  await expect(code.locator.locator(".lc-light-input")).toBeFocused();
  await other.button("Show the error").click();
  await expect(other.failure).toContainText("yes is not defined.");

  await runEdit(code, "knows: yes", "knows: !false");
  await course.cell("late").scene.locator.scrollIntoViewIfNeeded();
  await expect(noteOf(course.cell("late"))).toContainText("This shows your code");
  await expect(game.failure).toHaveCount(0);
});

test("a move during an automatic update is made in the new run", async ({ course, page }) => {
  await course.open(lesson);
  await runEdit(course.cell("courier"), "number = 1", "number = 2 - 1");
  await expect(noteOf(course.resultOf("loss"))).toContainText("This shows your code");
  let arrive = () => {};
  const arrived = new Promise<void>((resolve) => (arrive = resolve));
  await page.route("**/generated/doors/**", (route) => arrived.then(() => route.continue()));
  await course.open(lesson);
  const game = course.resultOf("loss");
  await game.locator.scrollIntoViewIfNeeded();
  await expect(noteOf(game)).toContainText("Updating");
  await game.scene.button("Lose a message").click();
  arrive();
  await expect(noteOf(game)).toContainText("This shows your code");
  await expect(game.scene.caption).toContainText("You win.");
});

test("an automatic run leaves a prediction covered", async ({ course }) => {
  await course.open();
  const cell = course.cell("three-networks");
  await runEdit(cell, '"Synchronous"', '"My network"');
  await course.open();
  const cover = cell.locator.locator(".lc-cover");
  await cover.scrollIntoViewIfNeeded();
  await expect(cell.status).toHaveText("up to date");
  await expect(cover).toBeVisible();
  await expect(cell.scene.locator).toBeHidden();
  await course.showAnyway("three-networks");
  await expect(cell.scene.locator).toBeVisible();
  await expect(cell.scene.locator).toContainText("My network");
});
