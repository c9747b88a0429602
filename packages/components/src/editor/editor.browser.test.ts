// @module-tag deep
/** Editing in a real browser: both kinds of editor behave alike. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { barriers } from "../../test/barriers.ts";
import { editedCell, inEditor, readers } from "../../test/in-editor.ts";
import { onPage } from "../../test/lesson-page.ts";
import { showNew, setStage, type Stage } from "../../test/stage.ts";

let stage: Stage;
let page: Page;
let name: string;
let cell: ReturnType<typeof inEditor>;
beforeAll(async () => {
  stage = await setStage("", "editing-page.tsx", ["Monaco", "sandbox"]);
});
afterAll(() => stage.close());

const focused = () => page.evaluate(() => document.activeElement?.textContent ?? "");

describe.each(Object.entries(readers))("in the %s editor", (kind, options) => {
  beforeAll(async () => {
    const reader = await stage.reader(options);
    page = await reader.newPage();
    await page.goto("/");
    cell = inEditor(page, "use");
    return () => reader.close();
  });
  beforeEach(async () => {
    name = await showNew(page);
  });

  test("shows the cell's code, changes it by typing, and restores the lesson's with Reset", async () => {
    await cell.open();
    await expect.poll(() => cell.root.locator(".lc-light").count()).toBe(kind === "light" ? 1 : 0);
    await expect.poll(() => cell.text()).toBe("const part = share(8);\n\npart;");
    await cell.write("const part = 1;\npart + 1;");
    await expect.poll(() => cell.text()).toBe("const part = 1;\npart + 1;");
    await cell.button("Run").click();
    await expect.poll(() => cell.output.textContent()).toContain("2");
    await cell.button("Reset").click();
    await expect.poll(() => cell.text()).toBe("const part = share(8);\n\npart;");
  });

  test("indents a new line like the one before, and undoes it", async () => {
    await cell.open();
    await cell.write("const sum =\n  1 +");
    await page.keyboard.press("Enter");
    await page.keyboard.type("2;");
    await expect.poll(() => cell.text()).toBe("const sum =\n  1 +\n  2;");
    for (let step = 0; step < 3; step++) await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(() => cell.text()).not.toContain("2;");
  });

  // Monaco indents only after lines that it has had the time to color, so each test case breaks the first line.
  test.each([
    ["  share(", "\n1", "  share(\n    1"],
    ["  share([", "\n]", "  share([\n  ]"],
    ["1; // {", "\n2", "1; // {\n2"],
  ])("indents by the brackets of %j", async (line, typed, expected) => {
    await cell.open();
    await cell.write(line);
    await page.keyboard.type(typed);
    await expect.poll(() => cell.text()).toBe(expected);
  });

  test("Enter between two brackets puts the caret on a line between them", async () => {
    await cell.open();
    await cell.write("if (1) {}");
    await page.keyboard.press("ArrowLeft");
    await page.keyboard.type("\n2;");
    await expect.poll(() => cell.text()).toBe("if (1) {\n  2;\n}");
  });

  test("the link of an error puts the caret at its column", async () => {
    await cell.open();
    await cell.write("1;\n  share(;");
    await page.keyboard.press("ControlOrMeta+Enter");
    await cell.root.getByRole("link", { name: "Line 2" }).first().click();
    await expect.poll(() => editedCell(page)).toBe("use");
    await page.keyboard.type("8)");
    await expect.poll(() => cell.text()).toContain("1;\n  share(8);");
  });

  test("Ctrl+Enter runs, Shift+Enter also moves to the next cell, and neither adds a line", async () => {
    await cell.open();
    await page.keyboard.press("ControlOrMeta+Enter");
    await expect.poll(() => cell.status.textContent()).toBe("up to date");
    await expect.poll(() => cell.output.textContent()).toContain("3");
    await expect.poll(() => editedCell(page)).toBe("use");
    await page.keyboard.press("Shift+Enter");
    await expect.poll(focused).toBe("Run");
    await expect
      .poll(() => page.evaluate(() => document.activeElement?.closest(".lc-cell")?.id))
      .toBe("cell-free");
    await expect.poll(() => cell.status.textContent()).toBe("up to date");
    await expect.poll(() => cell.text()).toBe("const part = share(8);\n\npart;");
  });

  test("Ctrl and a period stop a run", async () => {
    await cell.open();
    await cell.write("for (;;) {}");
    await page.keyboard.press("ControlOrMeta+Enter");
    await cell.button("Stop").waitFor();
    await page.keyboard.press("ControlOrMeta+.");
    await expect.poll(() => cell.status.textContent()).toBe("stopped");
    await expect.poll(() => cell.text()).toBe("for (;;) {}");
  });

  test("has a name and explains how to leave; Escape moves to Run", async () => {
    await cell.open();
    const { label, hint } = await page.evaluate(() => {
      const element = document.activeElement!;
      const described = element.getAttribute("aria-describedby") ?? "";
      return {
        label: element.getAttribute("aria-label"),
        hint: document.getElementById(described)?.textContent ?? "",
      };
    });
    expect(label).toContain("Code of Cell 2");
    expect(hint).toMatch(/Escape leaves the editor/);
    await page.keyboard.press("Escape");
    await expect.poll(focused).toBe("Run");
  });

  test("types letters that are shortcuts elsewhere", async () => {
    await cell.open();
    await cell.write("");
    await page.keyboard.type("// ? j k e d r");
    await expect.poll(() => cell.text()).toBe("// ? j k e d r");
    await expect.poll(() => page.locator("dialog[open]").count()).toBe(0);
  });

  test("shows a failure next to its line, and an edit removes it", async () => {
    await cell.open();
    const line = "null.aFieldWithALongName;";
    await cell.write(`const part = 8;\n\n${line}`);
    await page.keyboard.press("ControlOrMeta+Enter");
    await expect.poll(() => cell.message()).toMatch(/null/);
    const middle = (await cell.band())!;
    expect(middle, "the third line, of 22 or 24 pixels each, after a lead of 12").toBeGreaterThan(
      12 + 2 * 22,
    );
    expect(middle).toBeLessThan(12 + 3 * 24);
    await expect.poll(() => cell.output.textContent()).toContain("Line 3");
    const message = cell.root.locator(".lc-line-message, .lc-failed-message").first();
    const { x } = (await cell.root.locator(".lc-code").boundingBox())!;
    const endOfLine = x + 16 + line.length * 8;
    await expect.poll(async () => (await message.boundingBox())?.x).toBeGreaterThan(endOfLine);

    await page.keyboard.press("ControlOrMeta+End");
    await page.keyboard.type(" ");
    await expect.poll(() => cell.message()).toBe("");
    await expect.poll(() => cell.band()).toBeNull();
  });

  test("shows the failure of a dependency in the code of that cell", async () => {
    const needed = inEditor(page, "share");
    await needed.open();
    await needed.write('const share = (n: number) => { throw new Error("no share of " + n); };');
    await cell.button("Run").click();
    await expect.poll(() => needed.message()).toContain("no share of 8");
    await expect.poll(() => cell.message()).toBe("");
  });

  // These tests need no editor, so one kind is enough. A phone has the least room.
  if (kind === "light") {
    test("the menu of a cell opens the source of its imports; Escape closes it", async () => {
      const importing = inEditor(page, "share");
      await importing.root.getByRole("button", { name: /^More actions/ }).click();
      await importing.root.getByRole("menuitem", { name: "Show the source of imported packages" }).click();
      const dialog = page.getByRole("dialog", { name: "Source code (read only)" });
      await expect.poll(() => dialog.getByRole("region").textContent()).toContain("quarter");
      await expect.poll(focused).toContain("export { quarter, rule }");
      await dialog.getByLabel("File").selectOption({ label: "toy/rules.ts" });
      await expect.poll(() => dialog.getByRole("region").textContent()).toContain("A quarter of a number");
      expect(await barriers(page, "dialog")).toEqual([]);
      const box = await dialog.boundingBox();
      expect(box!.x).toBeGreaterThanOrEqual(0);
      expect(box!.x + box!.width).toBeLessThanOrEqual(options.viewport.width);
      await page.keyboard.press("Escape");
      await expect.poll(focused).toBe("More");
      await expect.poll(() => dialog.count()).toBe(0);
    });

    test("without an editor, a failure is shown next to its line of the page's code", async () => {
      await cell.open();
      await cell.write("const part = 8;\n\nnull.x;");
      const kept = async () => (await onPage(page).edits()).map(({ lesson, source }) => [lesson, source]);
      await expect.poll(kept).toContainEqual([name, "const part = 8;\n\nnull.x;"]);
      await page.keyboard.press("Escape");
      await page.reload();
      await expect.poll(() => cell.root.locator(".lc-code").first().textContent()).toContain("null.x");
      await cell.button("Run").click();
      await expect
        .poll(() => cell.root.locator(".lc-line-message").allTextContents())
        .toEqual([expect.stringMatching(/null/)]);
      await expect.poll(() => cell.root.locator(".lc-editor").count()).toBe(0);
    });
  }
});
