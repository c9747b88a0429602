import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";
import { savedMarks, saveMark } from "./saved-work.ts";

test.use({ isLight: true });

test("the end of a lesson follows a solved exercise without moving, and leads on before the references @quick", async ({
  course,
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await course.open();
  const ending = page.getByRole("region", { name: "End of the lesson" });
  const tally = ending.locator(".ending-tally");
  const announcement = ending.locator("[aria-live=polite]");
  const open = ending.getByRole("list").getByRole("link");
  const height = () => ending.evaluate((block: HTMLElement) => block.offsetHeight);
  await expect(tally).toHaveText("This lesson has 2 exercises to solve.");
  await expect(page.locator(".lesson-ending + #references")).toBeAttached();
  await expect(page.locator("a[rel=next]:visible")).toHaveCount(1);
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  const before = await height();

  await open.first().click();
  await expect(page).toHaveURL(/#exercise-tight-timeout$/);
  await course.cell("tight-timeout").write("const settings = { periodMs: 205, timeoutMs: 81 };");
  await page.locator("#exercise-tight-timeout").getByRole("button", { name: "Check", exact: true }).click();
  await expect(announcement).toHaveText("1 of 2 exercises is left.");
  await expect(open).toHaveText(["Safe without a clock"]);
  expect(await height()).toBe(before);

  await page.reload();
  await expect(tally).toHaveText("1 of 2 exercises is left.");
  await expect(announcement).toBeEmpty();
  expect(await barriersInBothPalettes(page)).toEqual([]);

  await page.emulateMedia({ media: "print" });
  await expect(ending).toBeHidden();
  await page.emulateMedia({ media: "screen" });
  await ending.getByRole("link", { name: /^Next/ }).click();
  await expect(page).toHaveURL(/\/lessons\/scenes\/$/);

  await test.step("any page renames the mark of a replaced game", async () => {
    await saveMark(page, "opponent", "won.lost-news.0");
    await course.open("./");
    await expect.poll(() => savedMarks(page)).toEqual(["won.loss.0", "tight-timeout"]);
  });
});
