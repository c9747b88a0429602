/** Errors while drawing, and storage that is missing or late. The reader loses no work, and goes on without a reload. */
import type { Page } from "@playwright/test";
import { test as badNetworkTest } from "./bad-network.ts";
import { barriersInBothPalettes } from "./barriers.ts";
import { type Course, expect, test } from "./course.ts";
import { failDrawing } from "./fail-drawing.ts";
import { savedEdits } from "./saved-work.ts";
import { expectCode } from "./light-editor.ts";

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

/** Breaks one part of the page, sees that another stays, and brings the first one back. */
async function failAndRetry(page: Page, part: string, neighbor: string) {
  await test.step(part, async () => {
    const notice = page.locator(".lc-not-shown");
    await failDrawing(page.locator(part));
    await expect(notice.getByRole("alert")).toHaveText("This part of the page could not be shown.");
    await expect(page.locator(neighbor).first()).toBeVisible();
    await notice.getByRole("button", { name: "Try again" }).press("Enter");
    await expect(notice).toHaveCount(0);
    await expect(page.locator(part).first()).toBeVisible();
  });
}

/** If React draws the whole page anew, Chromium also reports that it ignores the rule for preparing the next lesson. */
function expectOnlyOurErrors({ messages }: Course) {
  expect(
    messages.splice(0).filter((message) => !/on purpose|speculation rule set was inserted/.test(message)),
  ).toEqual([]);
}

function blockStorage() {
  for (const name of ["indexedDB", "localStorage"])
    Object.defineProperty(window, name, {
      get() {
        throw new DOMException("Access is denied.", "SecurityError");
      },
    });
}

async function importUnsaved(page: Page, content: object) {
  const buffer = Buffer.from(JSON.stringify(content));
  await page
    .locator("input[accept*=json]")
    .setInputFiles({ name: "work.json", mimeType: "application/json", buffer });
  await button(page, "Import").click();
  await expect(page.getByText("Imported into this page, but not saved.")).toBeVisible();
}

const receipt = {
  format: "lightcone-receipt",
  version: 2,
  lesson: "system-models",
  exercise: "vote-once",
  answer: "// from the receipt",
};

test.describe("with the light editor", () => {
  test.use({ isLight: true });

  test("even without storage, a lesson keeps imports and edits through failures of its parts @quick", async ({
    course,
    page,
  }) => {
    await page.addInitScript(blockStorage);
    await course.open();
    const exercise = page.locator("#exercise-vote-once");
    await expect(page.locator(".lc-trouble")).toBeVisible();
    await importUnsaved(page, receipt);
    await expect(page.locator(".lc-trouble")).toContainText("Your changes are not saved");
    await failAndRetry(page, "#exercise-vote-once", "#cell-gst");
    await expect(exercise).toContainText(receipt.answer);
    await expect(exercise).toContainText("Not saved");
    await expect(exercise.locator(":focus")).toHaveCount(1);

    const cell = course.cell("timeouts");
    await cell.write("6 * 7");
    await failDrawing(cell.locator);
    await expect(cell.locator).toBeFocused();
    await cell.button("Try again").click();
    await expectCode(cell.locator.locator(".lc-light-input"), "6 * 7");
    await failDrawing(page.locator("[data-output-of=timeouts]"));
    await expect(cell.button("Try again")).toBeVisible();
    await cell.run();
    await expect(cell.value).toHaveText("42");

    await cell.locator.locator(".lc-bar .lc-menu-button").click();
    await page.getByRole("menuitem", { name: "Open in the workbench" }).click();
    await failAndRetry(page, "dialog .lc-editor", "dialog .lc-run");
    await failAndRetry(page, ".lc-workbench-dialog", "#cell-gst");
    await failDrawing(page.locator(".lc-workbench-dialog"));
    await page.locator(".lc-not-shown").getByRole("button", { name: "Close" }).click();
    await expect(page.locator("dialog")).toHaveCount(0);
    await failAndRetry(page, ".lc-quiz", "#cell-gst");
    await failAndRetry(page, ".search-button", "#cell-gst");
    await expect(cell.value).toHaveText("42");
    expectOnlyOurErrors(course);
  });

  test("the error page has the site's look and base path, and the last edit survives it @quick", async ({
    course,
    page,
    basePathSite,
  }) => {
    await page.emulateMedia({ colorScheme: "dark" });
    await course.open(`${basePathSite.url}lessons/system-models/`);
    const cell = course.cell("timeouts");
    const ink = await page.evaluate(() => getComputedStyle(document.body).color);
    for (const part of ["main", "body"]) {
      await cell.write(`// before ${part} failed`);
      await failDrawing(page.locator(part));
      await expect(page.getByRole("heading", { name: "This page could not be shown" })).toBeFocused();
      await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
      await expect(page.locator("body")).toHaveCSS("color", ink);
      await expect(page.getByRole("link")).toHaveAttribute("href", new URL(basePathSite.url).pathname);
      if (part === "body") expect(await barriersInBothPalettes(page)).toEqual([]);
      await button(page, "Try again").click();
      await expect(cell.locator).toContainText(`// before ${part} failed`);
    }
    expectOnlyOurErrors(course);
  });

  test("failures stay in their part on other pages", async ({ course, page }) => {
    await page.addInitScript(blockStorage);
    await course.open("labs/set/");
    await expect(page.locator(".lc-trouble")).toBeVisible();
    await importUnsaved(page, { ...receipt, lesson: "labs/set", exercise: "answer" });
    await failAndRetry(page, ".lc-lab-tools > div", ".lc-editor");
    await failAndRetry(page, ".lc-editor", ".lc-run");
    await failAndRetry(page, ".lc-lab", ".lc-trouble");
    await expectCode(page.locator(".lc-light-input"), receipt.answer);

    await course.open("lessons/opponent/");
    await expect(button(page, "Search")).toBeEnabled();
    await failAndRetry(page, ".lc-drill", ".prose > p");
    await button(page, "Search").click();
    await failAndRetry(page, "dialog", ".prose > p");

    await course.open("review/?lessons=first-run");
    await failAndRetry(page, ".lc-quiz", "button:text('Skip')");
    await importUnsaved(page, receipt);

    await course.open("assignments/models/");
    await expect(page.locator(".lc-assignment > [role=alert]")).toBeVisible();
    await importUnsaved(page, { ...receipt, student: "Ada" });
    await failAndRetry(page, ".lc-assignment", "h1");
    await expect(page.locator("#saved-work")).toContainText("Ada");
    await expect(page.locator(".lc-assignment-total")).toContainText("1 answer");

    await course.open("notebook/");
    await button(page, "Add code").click();
    await page.locator(".lc-light-input").fill("6 * 7");
    await failAndRetry(page, ".lc-cell", ".lc-add-bar");
    await expectCode(page.locator(".lc-light-input"), "6 * 7");
    expectOnlyOurErrors(course);
  });

  test("a slide shows the notice of its cell, and then the cell again @quick", async ({ course, page }) => {
    await course.open("lessons/first-run/#slide=cell-rounds");
    await failAndRetry(page, ".lc-experiment .lc-cell[data-on-slide]", ".lc-slide-bar");
    expectOnlyOurErrors(course);
  });

  test("without storage, the work in a link is marked as not saved", async ({ course, page }) => {
    await page.addInitScript(blockStorage);
    const work = Buffer.from(JSON.stringify({ id: "vote-once", source: "// linked", inputs: {} }));
    await course.open(`lessons/system-models/#work=1.${work.toString("base64url")}`);
    await expect(page.locator("#exercise-vote-once")).toContainText(/linked.*Not saved/s);
  });

  badNetworkTest(
    "saving resumes after a failed download of its code @quick",
    async ({ course, page, network }) => {
      const fault = network.cut("older version of the database");
      await course.open();
      await course.cell("timeouts").write("6 * 7");
      await expect(page.locator(".lc-trouble")).toContainText("not saved yet, because a download has failed");
      fault.end();
      await page.locator("h1").click();
      await expect(page.locator(".lc-trouble")).toHaveCount(0);
      expect(await savedEdits(page)).toMatchObject([{ source: "6 * 7" }]);
    },
  );
});

test("the last key in Monaco survives a failure of its cell", async ({ course, page }) => {
  await course.open();
  const cell = course.cell("timeouts");
  await cell.write("6 * 7");
  await expect(cell.locator.locator(".monaco-editor").first()).toBeVisible();
  await page.keyboard.type("0");
  await failAndRetry(page, "#cell-timeouts", "#cell-gst");
  await cell.run();
  await expect(cell.value).toHaveText("420");
  expectOnlyOurErrors(course);
});
