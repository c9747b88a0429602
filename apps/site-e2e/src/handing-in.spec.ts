import type { Page } from "@playwright/test";
import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";
import { button, downloaded } from "./notebook/notebook.ts";

test.use({ isLight: true });

const download = async (page: Page, name: string) =>
  (await downloaded(page, () => button(page, name).click())).buffer;

async function importFile(page: Page, buffer: Buffer) {
  await page
    .locator("input[type=file]")
    .setInputFiles({ name: "work.json", mimeType: "application/json", buffer });
  await button(page, "Import").click();
  await expect(page.getByText("Imported.")).toBeVisible();
}

async function changeStudent(page: Page): Promise<Buffer> {
  await button(page, "Change student").click();
  await expect(button(page, /Delete it/)).toBeDisabled();
  const exported = await download(page, "1. Export the work");
  await button(page, /Delete it/).click();
  await button(page.getByRole("region", { name: "The work is deleted" }), "Close").click();
  return exported;
}

test("an unchecked answer holds back the download, and a receipt restores the name and tries", async ({
  course,
  page,
}) => {
  const card = page.locator(".lc-drill");
  const clock = card.getByRole("textbox", { name: "Clock of b1" });
  const summary = page.locator(".lc-assignment-summary");
  await course.open("assignments/clocks/");
  await page.getByLabel("Your full name").fill("Student One");
  await page.keyboard.press("Enter");
  await clock.fill("9999");
  await clock.press("Enter");
  await expect(card.getByRole("checkbox").first()).toBeFocused();
  for (const name of ["a1", "b2"]) await card.getByRole("checkbox", { name }).check();
  await card.getByLabel("None of these").check();
  await clock.focus();
  await page.keyboard.down("Enter");
  await page.keyboard.down("Enter"); // the key is held
  await page.keyboard.up("Enter");
  await expect(button(card, "Check")).toBeFocused();
  await button(page, "Download").click();
  await expect(page.locator(".lc-receipt").getByRole("alert")).toContainText("Press Check there first.");
  expect(await barriersInBothPalettes(page)).toEqual([]);
  await button(card, "Check").click();
  await expect(summary).toContainText("3 tries left");
  const receipt = await download(page, "Download");
  await button(page, "Next variant").click();
  await clock.fill("1");

  expect(String(await changeStudent(page))).toContain("9999");
  await expect(summary).toContainText("not started");
  await expect(page.getByLabel("Name on the receipt")).toBeEmpty();
  await importFile(page, receipt);
  await expect(card).toContainText("Variant 2 for Student One");
  await expect(clock).toBeEmpty();
});

test("a receipt restores code, which waits for Check", async ({ course, page }) => {
  const total = page.locator(".lc-assignment-total");
  await course.open();
  await course.cell("tight-timeout").write("const settings = { periodMs: 500, timeoutMs: 80 };");
  await page.locator("#exercise-tight-timeout").getByRole("link", { name: "Homework on <models>" }).click();
  await expect(total).toHaveText("4 of 20 points");
  const receipt = String(await download(page, "Download"));
  await changeStudent(page);
  await page.reload();
  await button(page, "Download").click();
  await expect(page.getByText("The receipt has no answers.")).toBeVisible();
  expect(String(await download(page, "Download anyway"))).not.toContain("500, timeoutMs: 80");

  await importFile(
    page,
    Buffer.from(`\uFEFF${receipt.replace("timeoutMs: 80 };", "$& // restored")}`, "utf16le"),
  );
  await expect(total).toHaveText("0 of 20 points, 1 answer not checked");
  await button(page, /^Check:/).click();
  await expect(total).toHaveText("4 of 20 points");
  await course.open();
  await expect(course.cell("tight-timeout").locator).toContainText("// restored");
  await expect(course.cell("tight-timeout").locator.locator(".lc-notice")).toHaveCount(0);
});

test("work that is newer than the export is not deleted", async ({ course, page }) => {
  await course.open("assignments/clocks/");
  await button(page, "Change student").click();
  await download(page, "1. Export the work");
  await page.getByLabel("Your full name").fill("Student One");
  await page.keyboard.press("Enter");
  await button(page, /Delete it/).click();
  await expect(page.getByText("nothing was deleted")).toBeVisible();
});
