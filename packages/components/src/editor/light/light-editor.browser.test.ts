/** The light editor in a real browser: it must work like a text area and keep its colored copy up to date. */
import type { Locator, Page } from "@playwright/test";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { showNew, openLesson, setStage, type Stage } from "../../../test/stage.ts";

let stage: Stage;
let page: Page;
let lesson: Awaited<ReturnType<typeof openLesson>>;
let area: Locator;
let name: string;
beforeAll(async () => {
  stage = await setStage();
  lesson = await openLesson(await stage.reader());
  page = lesson.page;
});
beforeEach(async () => {
  name = await showNew(page);
  const { root, button } = lesson.cell("vote");
  await button("Edit").click();
  area = root.locator("textarea");
  await area.waitFor();
});
afterAll(() => stage.close());

const copy = () => lesson.cell("vote").root.locator(".lc-light-copy").textContent();
const end = "ControlOrMeta+End";

describe("typing", () => {
  test("starts at the top, and the colored copy follows", { tags: "deep" }, async () => {
    await expect.poll(() => area.evaluate((element) => document.activeElement === element)).toBe(true);
    await page.keyboard.type("// first\n");
    await expect.poll(() => area.inputValue()).toMatch(/^\/\/ first\nconst votes = 3;/);
    expect(await copy()).toBe(`${await area.inputValue()}\n`);
    await expect
      .poll(() => lesson.cell("vote").root.locator(".lc-token-comment").textContent())
      .toBe("// first");
  });

  test("lines that a keyboard inserts at once are drawn once", async () => {
    const text = Array.from({ length: 20 }, (_, place) => `const line${place} = ${place};`).join("\n");
    await area.selectText();
    // Each drawing makes one fragment, even if no line has changed.
    const seen = await page.evaluateHandle(() => {
      const counts = { draws: 0 };
      globalThis.DocumentFragment = class extends DocumentFragment {
        constructor() {
          super();
          counts.draws += 1;
        }
      };
      return counts;
    });
    await page.keyboard.insertText(text);
    expect(await copy()).toBe(`${text}\n`);
    expect(await seen.jsonValue()).toEqual({ draws: 1 });
  });

  test("a closing brace moves left to the line that it closes", async () => {
    await area.focus();
    await page.keyboard.press(end);
    await page.keyboard.type('\nif (votes) {\n  if (votes) {\n  show("{", { votes }); // {\n}\n}');
    const typed = '\nif (votes) {\n  if (votes) {\n    show("{", { votes }); // {\n  }\n}';
    await expect.poll(async () => (await area.inputValue()).slice(-typed.length)).toBe(typed);
    expect(await copy()).toBe(`${await area.inputValue()}\n`);
  });

  test("indents a new line like the one before, as one step to undo", { tags: "deep" }, async () => {
    await area.focus();
    await page.keyboard.press(end);
    await page.keyboard.type("\n  if (votes) {");
    await page.keyboard.press("Enter");
    await page.keyboard.type("x");
    await expect.poll(() => area.inputValue()).toMatch(/\n {2}if \(votes\) \{\n {2}x$/);
    await page.keyboard.press("ControlOrMeta+z");
    await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(() => area.inputValue()).not.toContain("{\n  ");
    expect(await copy()).toBe(`${await area.inputValue()}\n`);
  });
});

describe("leaving", () => {
  test("works with Tab or Escape, as its description says", async () => {
    const described = await area.getAttribute("aria-describedby");
    await expect
      .poll(() => page.locator(`[id="${described}"]`).textContent())
      .toBe(
        "Tab or Escape leaves the editor. Types could not be loaded. Check your connection. A click or Enter tries again.",
      ); // this stage has no Monaco
    await area.focus();
    await page.keyboard.press("Tab");
    await expect.poll(() => area.evaluate((element) => document.activeElement === element)).toBe(false);
    await area.focus();
    await page.keyboard.press("Escape");
    await expect.poll(() => page.evaluate(() => document.activeElement?.textContent)).toBe("Run");
  });

  test("has an accessible name", { tags: "deep" }, async () => {
    await expect.poll(() => area.getAttribute("aria-label")).toBe("Code of Cell 2");
  });
});

test("text from outside replaces the shown text and is not an edit", { tags: "deep" }, async () => {
  await area.fill("const votes = 9;");
  await lesson.cell("vote").button("Reset").click();
  await expect.poll(() => area.inputValue()).toContain("const votes = 3;");
  expect(await copy()).toBe(`${await area.inputValue()}\n`);
  const edits = async () => (await lesson.edits()).filter((edit) => edit.lesson === name);
  await expect.poll(async () => (await edits()).map(({ isAside }) => isAside)).toEqual([true]);
});

test("a long line scrolls together with its copy", { tags: "deep" }, async () => {
  await area.fill(`const long = "${"x".repeat(400)}";`);
  await area.focus();
  await page.keyboard.press(end);
  const scrolls = () =>
    area.evaluate((element) => [element.scrollLeft, element.parentElement!.querySelector("pre")!.scrollLeft]);
  await expect.poll(async () => (await scrolls())[0]).toBeGreaterThan(0);
  await expect.poll(async () => (await scrolls()).map(Math.round)[1]).toBe(Math.round((await scrolls())[0]!));
});

test("marks are at their lines, new text calls no listener, and dispose removes everything", async () => {
  const found = await page.evaluate(async () => {
    const element = document.body.appendChild(document.createElement("div"));
    const heard: string[] = [];
    const editor = await globalThis.light.mount(element, {
      cell: "a",
      source: "one\ntwo",
      label: "Code",
      describedBy: "",
      project: null as never, // this editor does not use other cells
      onChange: (source) => heard.push(source),
      onBlur() {},
      onLeave() {},
    });
    const lines = () =>
      [...element.querySelectorAll<HTMLElement>(".lc-line-mark")].map((mark) =>
        mark.style.getPropertyValue("--line"),
      );
    editor.mark([
      { line: 1, column: 1, message: "" },
      { line: 2, column: null, message: "" },
    ]);
    const both = lines();
    editor.mark([]);
    editor.setValue("three");
    const text = element.querySelector("textarea")!.value;
    editor.dispose();
    return { both, none: lines(), text, heard, left: element.childElementCount };
  });
  expect(found).toEqual({ both: ["1", "2"], none: [], text: "three", heard: [], left: 0 });
});
