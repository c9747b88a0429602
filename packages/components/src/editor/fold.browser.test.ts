/** Both editors hide the lines that the listing hides, and keep them in the text. */
import type { Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { sources } from "../../test/examples/listings.tsx";
import { inEditor, readers } from "../../test/in-editor.ts";
import { onPage } from "../../test/lesson-page.ts";
import { setStage, showNew, type Stage } from "../../test/stage.ts";

let stage: Stage;
let page: Page;
let slug: string;
let cell: ReturnType<typeof inEditor>;
beforeAll(async () => {
  stage = await setStage("", "listings-page.tsx", ["Monaco"]);
});
afterAll(() => stage.close());

const saved = async () =>
  (await onPage(page).edits()).find((one) => one.lesson === slug && one.cell === "short")?.source;

/** The text of the line at the top of the editor's box. */
const topLine = () =>
  cell.root.locator(".lc-editor").evaluate((editor) => {
    const y = editor.getBoundingClientRect().top + 20;
    const line = [...editor.querySelectorAll(".lc-light-line, .view-line")].find((each) => {
      const { top, bottom } = each.getBoundingClientRect();
      return top <= y && y < bottom;
    });
    return line?.textContent.replaceAll("\u00a0", " ").trim();
  });

const importLine = sources.short.split("\n")[0]!;

describe.each(["light", "Monaco"] as const)("with the %s editor", (kind) => {
  beforeAll(async () => {
    page = await (await stage.reader(readers[kind])).newPage();
    await page.goto("/");
    cell = inEditor(page, "short");
    return () => page.context().close();
  });
  beforeEach(async () => {
    slug = await showNew(page);
    await cell.open();
  });

  test("the reader types below the imports, which are saved too, and one button shows them", async () => {
    await expect.poll(topLine).toBe("const price = half(8);");
    await page.keyboard.type("// mine\n");
    await expect.poll(saved).toBe(sources.short.replace("const price", "// mine\nconst price"));
    await expect.poll(topLine).toBe("// mine");

    await cell.button("Show the imports").click();
    await expect.poll(topLine).toBe(importLine);
    await page.keyboard.type("/**/");
    await expect.poll(saved).toMatch(/^\/\*\*\/import/);
  });

  test("a selection that reaches the imports shows them", async () => {
    await page.keyboard.press("ControlOrMeta+A");
    await expect.poll(topLine).toBe(importLine);
    await page.keyboard.type("42");
    await expect.poll(saved).toBe("42");
  });

  test("a pasted import shows the hidden one", async () => {
    await page.keyboard.press("ControlOrMeta+Shift+End");
    await page.keyboard.insertText(sources.short);
    await expect.poll(() => cell.root.locator(".lc-editor").innerText()).toMatch(/import[^]*import/);
    await expect.poll(() => cell.button("Show the imports").count()).toBe(0);
    await page.keyboard.type("//!");
    await expect.poll(saved).toBe(`${importLine}\n\n${sources.short}//!`);
  });

  test("edited imports stay in view when the reader takes the edit back", async () => {
    await cell.button("Show the imports").click();
    await page.keyboard.type(" ");
    await expect.poll(saved).toBe(` ${sources.short}`);
    await page.reload();
    await cell.open();
    await page.keyboard.press("Delete");
    await page.keyboard.type("/**/");
    await expect.poll(saved).toBe(`/**/${sources.short}`);
  });

  test("Backspace at the start shows what it deletes", { tags: "deep" }, async () => {
    await page.keyboard.press("Backspace");
    await expect.poll(topLine).toBe(importLine);
    await expect.poll(saved).toBe(sources.short.replace("\n\n", "\n"));
  });

  test("after a reload, the imports stay hidden, and a click finds its place", { tags: "deep" }, async () => {
    await page.keyboard.type("// mine\n");
    await expect.poll(saved).toContain("// mine\n");
    await page.reload();
    const lines = cell.root.locator(".lc-numbered .line:visible");
    await expect.poll(() => lines.first().textContent()).toBe("// mine");
    await lines.first().click();
    await page.keyboard.type("!");
    await expect.poll(saved).toBe(sources.short.replace("const price", "// mine!\nconst price"));
    await expect.poll(topLine).toBe("// mine!");
  });
});
