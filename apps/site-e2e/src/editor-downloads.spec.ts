/** A download of the editor fails. The reader is told and goes on typing, and the next press repairs the open editor. */
import type { Page } from "@playwright/test";
import { test, type Fault, type Files } from "./bad-network.ts";
import { expect, type Course } from "./course.ts";

const withoutMonaco = "Types could not be loaded. Check your connection.";
const inMonaco = "type errors and suggestions may be missing or wrong. Check your connection.";

const parts: readonly (readonly [name: string, files: Files, notice: string])[] = [
  ["our code for Monaco", "MonacoEnvironment", withoutMonaco],
  ["Monaco's styles", /\.css/, withoutMonaco],
  ["Monaco's script", /monaco-library/, withoutMonaco],
  ["the types", /doors\/simulation.*\.json/, withoutMonaco],
  ["the compiler's worker", /typescript-worker/, inMonaco],
  ["the editor's worker", /editor-worker/, inMonaco],
];

function editorIn(course: Course, page: Page) {
  const cell = course.cell("timeouts");
  const notice = cell.locator.locator(".lc-editor-hint").getByRole("alert");
  return {
    notice,
    errors: cell.locator.locator(".squiggly-error"),
    async openWith(code: string) {
      await cell.button("Edit").click();
      await expect(cell.locator.locator(".lc-light-input")).toBeFocused();
      await page.keyboard.press("ControlOrMeta+A");
      await page.keyboard.insertText(code);
    },
    async pressAfter(fault: Fault, text: string) {
      expect(fault.hits).not.toEqual([]);
      fault.end();
      await page.keyboard.press("Enter");
      await expect(notice.filter({ hasText: text })).toBeHidden();
    },
    lines: cell.locator.locator(".monaco-editor.focused .view-lines"),
  };
}

test("the open editor gets Monaco, its compiler and further types after their downloads were cut @quick", async ({
  course,
  network,
  page,
}) => {
  await course.open();
  const editor = editorIn(course, page);
  const script = network.cut(/monaco-library/);
  const compiler = network.cut(/typescript-worker/);
  await editor.openWith("const count: string = 3;");
  await expect(editor.notice).toContainText(withoutMonaco);
  await editor.pressAfter(script, withoutMonaco);
  await expect(editor.notice).toContainText(inMonaco);
  await editor.pressAfter(compiler, inMonaco);
  await expect(editor.errors).toHaveCount(1);

  const types = network.cut(/protocols-raft.*\.json/);
  await page.keyboard.insertText('import * as all from "lightcone/protocols/raft";');
  await expect(editor.notice).toContainText(inMonaco);
  await expect(editor.errors).toHaveCount(2);
  await editor.pressAfter(types, inMonaco);
  await expect(editor.errors).toHaveCount(1);
});

test("names to import are suggested after their download was cut", async ({ course, network, page }) => {
  await course.open();
  const editor = editorIn(course, page);
  const names = network.cut(/doors\/exports/);
  await editor.openWith("raft");
  await expect(editor.lines).toHaveText("raft");
  await page.keyboard.press("Control+Space");
  await expect(editor.notice).toContainText(inMonaco);
  await expect(page.locator(".suggest-widget")).toContainText("No suggestions.");
  await editor.pressAfter(names, inMonaco);
  await page.keyboard.insertText("raft");
  await page.keyboard.press("Control+Space");
  await expect(page.locator(".suggest-widget")).toContainText("protocols/raft");
});

for (const kind of ["cut", "hang"] as const)
  for (const [name, files, notice] of parts)
    test(`the editor recovers from a ${kind} in ${name}`, async ({ course, network, page }) => {
      await page.clock.install();
      await course.open();
      // Monaco measures its own speed, but the fake clock keeps no measurements.
      await page.evaluate(() => {
        performance.getEntriesByName = () => [{ duration: 0 } as PerformanceEntry];
      });
      const passLimit = async () => kind === "hang" && page.clock.fastForward(20_000);
      const editor = editorIn(course, page);
      const fault = network[kind](files);
      await editor.openWith("const count: string =");
      await expect.poll(() => fault.hits).not.toEqual([]);
      await expect(async () => {
        await passLimit();
        expect((await editor.notice.allTextContents()).join()).toContain(notice);
      }).toPass();
      await page.keyboard.insertText(" 3;");
      fault.end();
      await passLimit(); // the late arrival of another file may have started an attempt, which hangs too
      await editor.pressAfter(fault, notice);
      await expect(editor.lines).toHaveText("const count: string = 3;");
      await expect(editor.errors).toHaveCount(1);
      await expect(editor.notice).toBeHidden();
    });
