/** The full editor: types of the library, errors, and the keyboard. The tests share one tab. */
import type { Page } from "@playwright/test";
import { accessibleValue } from "./accessible-value.ts";
import { barriersInBothPalettes } from "./barriers.ts";
import { expect, test } from "./course.ts";

// In one worker, because opening the first full editor takes longer than most of these tests.
test.describe.configure({ mode: "default" });

const sources = (page: Page) => page.getByRole("dialog", { name: "Source code (read only)" });

/** Runs in the page. Like an extension with shortcuts, it takes all keys that do not go to a text field. */
function takeKeysOutsideFields(): AbortController {
  const listening = new AbortController();
  const take = (event: KeyboardEvent) => {
    if (!(event.target as Element).matches("input, textarea, [contenteditable]")) event.preventDefault();
  };
  addEventListener("keydown", take, { capture: true, signal: listening.signal });
  return listening;
}

test("the editor shows a type error, and the error of a run has its line @quick", async ({ sharedTab }) => {
  const cell = sharedTab.cell("gst");
  await cell.write('import { synchronous } from "lightcone/simulation"; synchronous({ deltaMs: "fifty" });');
  await expect(cell.locator.locator(".squiggly-error").first()).toBeVisible();
  await cell.run(/failed/);
  await expect(cell.locator.locator(".lc-output")).toContainText(
    'synchronous({ deltaMs }) is "fifty": give a finite number',
  );
  await expect(cell.locator.locator(".lc-output")).toContainText("Line 1");
});

test("screen readers get the code, and keyboard extensions leave its keys alone @quick", async ({
  sharedTab,
}) => {
  const { page } = sharedTab;
  const cell = sharedTab.cell("gst");
  const comment = `// ${"word ".repeat(120)}`; // by default, Monaco exposes only 500 characters before the cursor
  await cell.write(comment);
  const extension = await page.evaluateHandle(takeKeysOutsideFields);
  await page.keyboard.type("red");
  await extension.evaluate((listening) => listening.abort());
  const input = await page.context().newCDPSession(page);
  await input.send("Input.imeSetComposition", { text: "に", selectionStart: 1, selectionEnd: 1 });
  await input.send("Input.insertText", { text: "日本" });
  await expect(cell.locator.locator(".view-lines")).toContainText(/word\sred日本$/);
  await expect.poll(() => accessibleValue(page, "#cell-gst .lc-editor")).toBe(`${comment}red日本`);
});

for (const isLight of [true, false])
  test.describe(isLight ? "the light editor" : "Monaco", () => {
    test.use({ isLight });

    test("gives screen readers the code of a lab, a notebook, an exercise and the workbench", async ({
      course,
      page,
    }) => {
      async function expectCode(within: string, code: string) {
        await expect(page.locator(`${within} .lc-editor[data-ready=true]`)).toBeVisible();
        await expect.poll(() => accessibleValue(page, `${within} .lc-editor`)).toContain(code);
      }
      await course.open("labs/set/");
      await expectCode("main", "defineProtocol");

      await course.open("notebook/");
      await page.getByRole("button", { name: "Add code" }).click();
      await course.cell("code-1").write("6 * 7;");
      await expectCode("main", "6 * 7;");

      await course.open();
      const answer = course.cell("tight-timeout");
      await answer.edit();
      await expectCode("#cell-tight-timeout", "const settings");
      await answer.button("Check").press("w");
      await expectCode("dialog", "const settings");
    });
  });

test("the editor knows the types of the simulation, F12 opens the source, and Escape returns", async ({
  sharedTab,
}) => {
  const { page } = sharedTab;
  const cell = sharedTab.cell("gst");
  await cell.write('import { simulate } from "lightcone/simulation"; simulate;');
  await cell.locator.locator(".view-line span", { hasText: "simulate" }).last().hover();
  await expect(page.locator(".monaco-hover").first()).toContainText("Runs a protocol under a system model");

  await cell.write('import { abd } from "lightcone/protocols/abd"; abd;');
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("ArrowLeft");
  await expect(async () => {
    if ((await sources(page).count()) === 0) await page.keyboard.press("F12");
    await expect(sources(page)).toBeVisible({ timeout: 2_000 });
  }).toPass();
  await expect(sources(page).getByRole("region")).toContainText("export const abd");
  await expect(sources(page).getByLabel("File")).toHaveValue(/\/protocols\/src\/abd\//);
  await page.keyboard.press("Escape");
  await expect(cell.locator.locator(".monaco-editor").first()).toHaveClass(/focused/);
});

test("axe finds no problem in an edited cell with output", async ({ sharedTab }) => {
  const cell = sharedTab.cell("gst");
  await cell.write("console.log('hello'); undefinedName;");
  await cell.run(/failed/);
  expect(await barriersInBothPalettes(sharedTab.page, "#cell-gst")).toEqual([]);
});

test("completion offers the exports of the checkers and adds the import, and the cell runs", async ({
  sharedTab,
}) => {
  const { page } = sharedTab;
  const cell = sharedTab.cell("gst");
  await cell.write("1;");
  await page.keyboard.press("ControlOrMeta+A");
  await page.keyboard.type("checkLineariz");
  const offered = page.locator(".suggest-widget.visible").getByText("checkLinearizability", { exact: true });
  await expect(async () => {
    if ((await offered.count()) === 0) await page.keyboard.press("Control+Space");
    await expect(offered.first()).toBeVisible({ timeout: 2_000 });
  }).toPass();
  await page.keyboard.press("Tab");
  await expect(cell.locator.locator(".view-lines")).toContainText(/import\s\{\scheckLinearizability\s\}/);
  await cell.run();
  await expect(cell.value).toContainText("checkLinearizability");
});

test("a failure appears beside its line until an edit, and Tab can leave the editor", async ({
  sharedTab,
}) => {
  const { page } = sharedTab;
  const cell = sharedTab.cell("gst");
  await cell.write('throw new Error("no quorum");');
  await cell.run(/failed/);
  await expect(cell.locator.locator(".lc-failed-message").first()).toContainText("no quorum");
  await page.keyboard.press("ControlOrMeta+End");
  await cell.locator.locator(".view-line").first().click();
  await page.keyboard.press("End");
  await page.keyboard.type(" ");
  await expect(cell.locator.locator(".lc-failed-message")).toHaveCount(0);

  await page.keyboard.press("Control+M");
  await page.keyboard.press("Tab");
  await expect(cell.locator.locator(".monaco-editor.focused")).toHaveCount(0);
  await page.keyboard.press("Control+M"); // restores the default meaning of Tab
});

test("Ctrl+Enter runs the cell, a question mark shows the shortcuts, and Shift+Enter goes to the next cell", async ({
  sharedTab,
}) => {
  const { page } = sharedTab;
  const cell = sharedTab.cell("timeouts");
  await cell.write("6 * 7;");
  await page.keyboard.press("ControlOrMeta+Enter");
  await expect(cell.value).toHaveText("42");

  await cell.button("Run").focus();
  await page.keyboard.press("Shift+?");
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
  await page.keyboard.press("Escape");
  await cell.button("Run").focus();
  await page.keyboard.press("Shift+Enter");
  await expect(cell.status).toHaveText("up to date");
  await expect(cell.locator.locator(":focus")).toHaveCount(0);
  await expect(page.locator(".lc-cell .lc-run:focus")).toHaveCount(1);
});

test.describe("in the light editor", () => {
  test.use({ isLight: true });

  test("protocols and checkers can be imported, and an endless exploration ends when the budget is used up", async ({
    course,
  }) => {
    await course.open();
    const cell = course.cell("timeouts");
    await cell.write(
      'import { explore } from "lightcone/checkers"; import { twoGenerals } from "lightcone/checkers/impossibility"; import * as raft from "lightcone/protocols/ring-election"; [explore, twoGenerals, Object.keys(raft).length > 0].map((each) => typeof each).join();',
    );
    await cell.run();
    await expect(cell.value).toHaveText('"function,function,boolean"');

    await cell.write(
      'import { explore } from "lightcone/checkers"; explore({ initial: [0], next: (state: number) => [{ label: "more", state: state + 1 }] });',
    );
    await cell.run();
    await expect(cell.locator.locator(".lc-output")).toContainText("the cell's budget of events");
    await cell.write('String("alive");');
    await cell.run();
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });

  test("a cell can be edited and run in the light editor, and its menu opens the sources of its imports", async ({
    course,
    page,
  }) => {
    await course.open();
    const cell = course.cell("timeouts");
    await cell.locator.getByRole("button", { name: /^More actions/ }).tap();
    await cell.locator.getByRole("menuitem", { name: "Show the source of imported packages" }).tap();
    await expect(sources(page).getByRole("region")).toContainText("ping");
    await page.goBack();
    await expect(sources(page)).toHaveCount(0);

    await cell.button("Edit").tap();
    await cell.locator.getByRole("textbox").fill("1 + 1;");
    await cell.button("Run").tap();
    await expect(cell.value).toHaveText("2");
  });
});
