/** The light editor in a real browser: its keys, its colors and its wrapped lines. */
import type { Locator, Page } from "@playwright/test";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { readers } from "../../../test/in-editor.ts";
import { showNew, openLesson, setStage, type Stage } from "../../../test/stage.ts";
import { readCode } from "../../../test/read-code.ts";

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
  area = root.locator(".lc-light-input");
  await area.waitFor();
});
afterAll(() => stage.close());

const end = "ControlOrMeta+End";

describe("typing", () => {
  test("starts at the top, and the colors follow", { tags: "deep" }, async () => {
    await expect.poll(() => area.evaluate((element) => document.activeElement === element)).toBe(true);
    await page.keyboard.type("// first\n");
    await expect.poll(() => readCode(area)).toMatch(/^\/\/ first\nconst votes = 3;/);
    await expect
      .poll(() => lesson.cell("vote").root.locator(".lc-token-comment").textContent())
      .toBe("// first");
  });

  test("lines that a keyboard inserts at once replace the selection", async () => {
    const text = Array.from({ length: 20 }, (_, place) => `\nconst line${place} = ${place};`).join("");
    await area.fill("one line");
    await area.selectText();
    await page.keyboard.insertText(text);
    await expect.poll(() => readCode(area)).toBe(text);
  });

  test("a closing brace moves left to the line that it closes", async () => {
    await area.focus();
    await page.keyboard.press(end);
    await page.keyboard.type('\nif (votes) {\nif (votes) {\nshow("{", { votes }); // {\n}\n}');
    const typed = '\nif (votes) {\n  if (votes) {\n    show("{", { votes }); // {\n  }\n}';
    await expect.poll(async () => (await readCode(area)).slice(-typed.length)).toBe(typed);
  });

  test("Enter before the indentation of a line adds none", async () => {
    await area.fill("  votes;");
    await page.keyboard.press("ControlOrMeta+Home");
    await page.keyboard.press("Enter");
    await expect.poll(() => readCode(area)).toBe("\n  votes;");
  });

  test("an input method can replace a closing brace that it is composing", async () => {
    await area.fill("if (votes) {\n  ");
    const keyboard = await page.context().newCDPSession(page);
    await keyboard.send("Input.imeSetComposition", { text: "}", selectionStart: 1, selectionEnd: 1 });
    await expect.poll(() => readCode(area)).toContain("}");
    await keyboard.send("Input.insertText", { text: "』" });
    await expect.poll(() => readCode(area)).toBe("if (votes) {\n  』");
  });

  test("indents a new line after a brace, as one step to undo", { tags: "deep" }, async () => {
    await area.focus();
    await page.keyboard.press(end);
    await page.keyboard.type("\n  if (votes) {");
    const before = await readCode(area);
    await page.keyboard.press("Enter");
    await expect.poll(() => readCode(area)).toBe(`${before}\n    `);
    await page.keyboard.press("ControlOrMeta+z");
    await expect.poll(() => readCode(area)).toBe(before);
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
  await expect.poll(() => readCode(area)).toContain("const votes = 3;");
  const edits = async () => (await lesson.edits()).filter((edit) => edit.lesson === name);
  await expect.poll(async () => (await edits()).map(({ isAside }) => isAside)).toEqual([true]);
});

test("a long line scrolls to the caret", { tags: "deep" }, async () => {
  await area.fill(`const long = "${"x".repeat(400)}";`);
  await page.keyboard.press(end);
  await expect.poll(() => area.evaluate((element) => element.parentElement.scrollLeft)).toBeGreaterThan(0);
});

test("on a phone, the other rows of a long line begin to the right of its indentation", async () => {
  const phone = await openLesson(await stage.reader(readers.light));
  const cell = phone.cell("vote");
  const call = `count(${"votes, ".repeat(8)}votes);`;
  await cell.write(`${call}\n    ${call}`);
  const readRowStarts = (line) => {
    const range = new Range();
    range.selectNodeContents(line);
    const rows = Map.groupBy(range.getClientRects(), ({ top }) => top);
    return [...rows.values()].map((row) => Math.min(...row.map(({ left }) => left)));
  };
  const lines = cell.root.locator(".lc-light-line");
  await expect.poll(() => lines.count()).toBe(2);
  const [margin, hang] = await lines.first().evaluate(readRowStarts);
  const [, ...deeper] = await lines.last().evaluate(readRowStarts);
  const columnWidth = (hang - margin) / 2;
  expect(columnWidth).toBeGreaterThan(5);
  expect(new Set(deeper.map((left) => Math.round((left - margin) / columnWidth)))).toEqual(new Set([6]));
  await phone.page.context().close();
});

describe("without a cell", () => {
  /** Mounts an editor in a box that scrolls, and records what it reports. */
  const mount = (source: string) =>
    page.evaluateHandle((text) => {
      const element = document.createElement("div");
      element.style.cssText = "position: fixed; inset: 0 0 auto; height: 200px; overflow-y: auto";
      document.body.append(element);
      const heard: { source: string; inputType: string }[] = [];
      const editor = globalThis.light.mount(element, {
        cell: "a",
        source: text,
        label: "Code",
        describedBy: "",
        project: null as never, // this editor does not use other cells
        onChange: (changed, inputType) => heard.push({ source: changed, inputType }),
        onBlur() {},
        onLeave() {},
      });
      element.id = "box";
      return { element, editor, heard };
    }, source);
  let mounted: Awaited<ReturnType<typeof mount>>;
  const readText = () => readCode(page.locator("#box .lc-light-input"));
  afterEach(() =>
    mounted.evaluate(({ element, editor }) => {
      editor.dispose();
      element.remove();
    }),
  );

  test("marks are at their lines, new text calls no listener, and dispose removes everything", async () => {
    mounted = await mount("one\ntwo");
    const found = await mounted.evaluate(({ element, editor, heard }) => {
      const lines = () =>
        [...element.querySelectorAll<HTMLElement>(".lc-line-mark")].map(
          (mark) => Number.parseFloat(mark.style.getPropertyValue("--top")) > 0,
        );
      editor.mark([
        { line: 1, column: 1, message: "" },
        { line: 2, column: null, message: "" },
      ]);
      const both = lines();
      editor.mark([]);
      const none = lines();
      editor.setValue("three");
      const text = element.querySelector(".lc-light-input").textContent;
      editor.dispose();
      return { both, none, text, heard, left: element.childElementCount };
    });
    expect(found).toEqual({ both: [false, true], none: [], text: "three", heard: [], left: 0 });
  });

  test("a text with CRLF gains no lines, and a click at its end finds the end", async () => {
    const source = "one\r\ntwo\r\nthree";
    mounted = await mount(source);
    await mounted.evaluate(({ editor }, text) => editor.setValue(text), source);
    expect(await readText()).toBe("one\ntwo\nthree");
    await mounted.evaluate(({ editor }, offset) => editor.focus({ offset, top: 0 }), source.length);
    await page.keyboard.type("!");
    await expect.poll(readText).toBe("one\ntwo\nthree!");
  });

  test("Undo keeps a text from outside whole", async () => {
    mounted = await mount("one");
    await mounted.evaluate(({ editor }) => editor.focus());
    await page.keyboard.press("Delete");
    await mounted.evaluate(({ editor }) => editor.setValue("new"));
    await page.keyboard.press("ControlOrMeta+z");
    expect(await readText()).toBe("new");
  });

  test("a composed word is one kind of input, so that Monaco undoes it in one step", async () => {
    mounted = await mount("");
    await mounted.evaluate(({ editor }) => editor.focus());
    const keyboard = await page.context().newCDPSession(page);
    for (const text of ["k", "か"]) {
      await keyboard.send("Input.imeSetComposition", { text, selectionStart: 1, selectionEnd: 1 });
      await expect.poll(readText).toBe(text);
    }
    expect(await mounted.evaluate(({ heard }) => heard.map(({ inputType }) => inputType))).toEqual([
      "insertCompositionText",
      "insertCompositionText",
    ]);
  });

  test("the box scrolls to a step in lines that are not drawn yet", async () => {
    mounted = await mount("step();\n".repeat(500));
    await mounted.evaluate(({ editor }) => editor.markStep({ line: 400, lastLine: 400, label: "A" }));
    const readBand = () =>
      mounted.evaluate(({ element }) => {
        const band = element.querySelector("[data-ran]");
        const top = band?.getBoundingClientRect().top ?? -1;
        return {
          isInBox: top >= 0 && top < element.clientHeight,
          isFull: band?.hasAttribute("data-is-full"),
        };
      });
    await expect.poll(readBand).toEqual({ isInBox: true, isFull: false });
  });
});
