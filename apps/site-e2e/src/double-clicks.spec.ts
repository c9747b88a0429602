/** A double click does what one click does, unless it selects a word. */
import type { Locator } from "@playwright/test";
import { expect, test } from "./course.ts";

test.use({ viewport: { width: 1280, height: 720 }, isLight: true });

/** The second click comes only after the first has had its effect. */
async function clickTwice(control: Locator, effect: Locator): Promise<void> {
  const { mouse } = control.page();
  await control.click();
  await expect(effect).toBeVisible();
  await mouse.down({ clickCount: 2 });
  await mouse.up({ clickCount: 2 });
}

test("a menu and a fold stay open, and a later click closes the fold @quick", async ({ course, page }) => {
  await course.open("lessons/scenes/");
  const { scene } = course.cell("relay");
  await scene.wake();
  await clickTwice(scene.button(/^Node C/), page.getByRole("menu"));
  await expect(page.getByRole("menu")).toBeVisible();

  await course.open("");
  await expect(page.getByRole("radio", { name: "nothing" })).toBeEnabled();
  const path = page.locator(".home-paths .path").first();
  const heading = page.getByRole("heading", { name: "Paths through the course" });
  await clickTwice(heading, path);
  await expect(path).toBeVisible();
  await heading.click();
  await expect(path).toBeHidden();
});

test("text that has moved under the pointer is not selected, but other text is @quick", async ({
  course,
  page,
}) => {
  const readSelection = () => page.evaluate(() => String(getSelection()));
  await course.open("lessons/opponent/");
  const edit = course.cell("courier").button("Edit");
  await edit.evaluate((button) => {
    const text = document.createElement("p");
    text.textContent = "word ".repeat(10_000);
    text.id = "moved";
    text.style.cssText = "position: fixed; inset: 0; z-index: 1000";
    button.addEventListener("click", () => document.body.append(text));
  });
  await clickTwice(edit, page.locator("#moved"));
  expect(await readSelection()).toBe("");
  await page.locator("#moved").dblclick();
  expect(await readSelection()).not.toBe("");
});

test("a double click saves a file once, and a later click or key saves it again @quick", async ({
  course,
  page,
}) => {
  await course.open("lessons/scenes/");
  const files: string[] = [];
  page.on("download", (file) => files.push(file.suggestedFilename()));
  const save = page.getByRole("button", { name: "Export all saved work" }).last();
  await save.dblclick();
  await expect.poll(() => files.length).toBeGreaterThan(0);
  await save.click();
  await save.press("Enter");
  await expect.poll(() => files.length).toBeGreaterThan(2);

  // Downloads start in order, so a copy would have come before this file.
  await page.evaluate(() =>
    Object.assign(document.createElement("a"), { href: "data:,", download: "last.txt" }).click(),
  );
  await expect.poll(() => files.at(-1)).toBe("last.txt");
  expect(files.slice(0, -1)).toHaveLength(3);
});
