import { expect } from "./course.ts";
import { expectState, goOffline, test } from "./offline/reader.ts";
import { savedAnswers, savedSections } from "./saved-work.ts";

test("a mistake in a lesson returns in the review, which survives a reload and works offline @quick", async ({
  course,
  host,
  page,
}) => {
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await course.open("lessons/first-run/");
  await page.locator("#question-cluster").getByRole("button", { name: "Check" }).click();
  await expect.poll(() => savedAnswers(page)).toHaveLength(1);

  await course.open("review/");
  const mistake = page.locator(".lc-review-side li", { hasText: "How many nodes" });
  await expect(mistake).toContainText("0 of 1 right");
  await expectState(page, "stored");
  await goOffline(course, host);
  await page.getByRole("slider").fill("3");
  await button("Check").dblclick();
  await page.reload();
  await expect(page.getByText("Correct.", { exact: true })).toBeVisible();
  await expect(mistake).toContainText("1 of 2 right");
  await button("Finish").click();
  await expect(page.getByText("You’re up to date.")).toBeVisible();

  await button("Choose lessons to practice").click();
  await page.getByRole("checkbox").first().check();
  await button("Start").click();
  await expect(page.getByText(/^Question 1 of/)).toBeFocused();
  const drill = page.locator(".lc-drill");
  await expect(button("Check")).toBeVisible();
  while (!(await drill.isVisible())) {
    await button("Skip").click();
    await expect(button("Check")).toBeVisible();
  }
  await drill.getByText("Show the answer").click();
  await expect(page.locator(".lc-review-side li:has([href*='#drill-'])")).toContainText("0 of 1 right");
});

test("the end of a lesson leads to its written problems, and the end of a part to its review", async ({
  course,
  page,
}) => {
  await course.open();
  await page.getByRole("link", { name: "Problem 2.1" }).click();
  await expect(page.locator(":target")).toContainText("Why wait?");
  await course.open("lessons/system-models/#an-election");
  const other = await page.context().newPage();
  await other.goto(new URL("../../review/", page.url()).href);
  await expect(other.getByRole("link", { name: "System models: An election" })).toBeVisible();
  await course.open("lessons/opponent/");
  await page.getByRole("link", { name: /^Review “/ }).click();
  await page.getByRole("link", { name: "Key points, to print" }).click();
  await expect(page.getByRole("heading", { name: "A first run" })).toBeVisible();
});

for (const [name, hash, sign] of [
  ["a slide", "slide=question-strength", ".lc-slide-bar"],
  ["a look at the references", "references", "[href='#references'][aria-current]"],
] as const)
  test(`${name} is not saved as the reader's place`, async ({ course, page }) => {
    await page.setViewportSize({ width: 1280, height: 400 });
    await course.open(`lessons/system-models/#${hash}`);
    await expect(page.locator(sign)).toBeAttached();
    // A press in the text would save the place at once, before the answer. This one does not scroll.
    const check = page.locator("#question-strength .lc-check");
    await expect(check).toBeEnabled();
    await check.dispatchEvent("click");
    await expect.poll(() => savedAnswers(page)).toHaveLength(1);
    expect((await savedSections(page)).filter(Boolean)).toEqual([]);
  });

test("the review warns only of lessons that do not exist", async ({ course, page }) => {
  for (const [second, warnings] of [
    ["gone", 1],
    ["first-run,", 0],
  ] as const) {
    await course.open(`review/?lessons=first-run,${second}`);
    await expect(page.getByText(/^Question 1 of/)).toBeVisible();
    await expect(page.getByText("This address names a lesson")).toHaveCount(warnings);
  }
});
