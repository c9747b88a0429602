/** Inputs in a real browser: by keyboard, with cells that follow, saved and reset. */
import type { Page } from "@playwright/test";
import { readFile } from "node:fs/promises";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { barriers } from "../../../test/barriers.ts";
import { served } from "../../../test/served-inputs.tsx";
import { showNew, openLesson, setStage, type Stage } from "../../../test/stage.ts";

const dark = `:root { color-scheme: dark; --paper: #14171c; --ink: #e4e4e0; --ink-soft: #a9adb3; --rule: #333a43;
  --accent: #8fb4f0; --accent-ink: #10151c; --code-paper: #1a1e24; --warn: #e0b060; --ok: #8fc9a0; }
  body { background: #14171c; color: #e4e4e0; }`;

let stage: Stage;
let lesson: Awaited<ReturnType<typeof openLesson>>;
beforeAll(async () => {
  stage = await setStage("", "inputs-page.tsx", ["sandbox"]);
  lesson = await openLesson(await stage.reader());
});
beforeEach(() => showNew(lesson.page));
afterAll(() => stage.close());

/** The lesson in the tab that all tests share, or in another one. */
async function open({ page, cell } = lesson) {
  const control = (label: string) => page.getByLabel(label, { exact: true });
  await expect.poll(() => control("Longest delay").isEnabled()).toBe(true);
  return {
    page,
    cell,
    control,
    slider: control("Longest delay"),
    output: (id: string) => cell(id).root.locator(".lc-output").innerText(),
    status: (id: string) => cell(id).root.locator(".lc-status").innerText(),
    async run(id: string) {
      await cell(id).button("Run").click();
      await expect.poll(() => cell(id).root.locator(".lc-status").innerText()).toBe("up to date");
    },
    focused: () => page.evaluate(() => document.activeElement?.getAttribute("type") ?? null),
  };
}

const press = async (page: Page, key: string, times: number) => {
  for (let n = 0; n < times; n += 1) await page.keyboard.press(key);
};

test("a shortcut in one cell runs all cells", { tags: "deep" }, async () => {
  const { page, cell, output } = await open();
  await cell("alone").button("Run").focus();
  await page.keyboard.press("ControlOrMeta+Shift+Enter");
  const statuses = () => page.locator(".lc-status").allInnerTexts();
  await expect.poll(statuses).toEqual(Array(4).fill("up to date"));
  await expect.poll(() => output("told")).toBe('"100 ms, majority, true, seed 1"');
});

test("the first change of an input runs all cells that read it, and nobody presses Run", async () => {
  const { page, slider, output, status } = await open();
  await slider.focus();
  await press(page, "ArrowRight", 2);
  await expect.poll(() => output("told")).toBe('"140 ms, majority, true, seed 1"');
  await expect.poll(() => output("slow")).toBe("70");
  await expect.poll(() => status("wait")).toBe("up to date");
  await expect.poll(() => status("alone")).toBe("not run yet");
});

describe("a cell that has run", () => {
  test(
    "follows a slider that the reader moves by keyboard, and the focus stays on the slider",
    { tags: "deep" },
    async () => {
      const { page, slider, run, output, status, focused } = await open();
      await run("told");
      await expect.poll(() => output("told")).toBe('"100 ms, majority, true, seed 1"');
      await slider.focus();
      await press(page, "ArrowRight", 3);
      await expect.poll(() => output("told")).toBe('"160 ms, majority, true, seed 1"');
      await press(page, "End", 1);
      await expect.poll(() => output("told")).toBe('"1000 ms, majority, true, seed 1"');
      await expect.poll(() => status("told")).toBe("up to date");
      await expect.poll(focused).toBe("range");
      await expect.poll(() => page.locator(".lc-input-slider output").innerText()).toBe("500 ms");
    },
  );

  test("shows the last of many values", { tags: "deep" }, async () => {
    const { page, slider, run, output } = await open();
    await run("told");
    await slider.focus();
    const outputs = await page.evaluate(async () => {
      const [input, cell] = ["input[type=range]", "#cell-told .lc-output"].map((each) =>
        document.querySelector(each)!,
      );
      const { set } = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value")!;
      const seen: string[] = [];
      const observer = new MutationObserver(() => seen.push(cell!.textContent!));
      observer.observe(cell!, { subtree: true, characterData: true, childList: true });
      for (let value = 60; value <= 500; value += 10) {
        set!.call(input, String(value));
        input!.dispatchEvent(new Event("input", { bubbles: true }));
        if (value % 50 === 0) await new Promise(requestAnimationFrame);
      }
      while (!cell!.textContent!.includes("1000 ms")) await new Promise(requestAnimationFrame);
      return seen;
    });
    const shown = outputs.map((text) => Number(/(\d+) ms/.exec(text)![1]));
    expect(shown.at(-1)).toBe(1000);
    expect(shown).toEqual([...shown].sort((a, b) => a - b)); // results never go back to an older value
    expect(shown.length).toBeLessThan(20); // of 45 values: only one for each frame runs
    await expect.poll(() => output("told")).toContain("1000 ms");
  });

  test("ignores inputs that it does not read", { tags: "deep" }, async () => {
    const { page, slider, run, output, status } = await open();
    await run("alone");
    await slider.focus();
    await press(page, "ArrowRight", 1);
    await expect.poll(() => output("told")).toContain("120 ms");
    await expect.poll(() => status("alone")).toBe("up to date");
  });

  test("does not follow if its code was edited: it waits for Run", { tags: "deep" }, async () => {
    const { page, cell, slider, run, output, status } = await open();
    await run("told");
    await cell("wait").button("Edit").click();
    await cell("wait").root.locator(".lc-editor[data-ready=true]").waitFor();
    await page.keyboard.press("ControlOrMeta+A");
    await page.keyboard.insertText("const waitMs = 3 * delta;");
    await slider.focus();
    await press(page, "ArrowRight", 1);
    await expect.poll(() => status("told")).toContain("changed");
    await expect.poll(() => output("told")).toContain("100 ms");
  });

  test("stops a long run for the next value, while the page stays responsive", { tags: "deep" }, async () => {
    const { page, cell, slider, run, output, status } = await open();
    await run("slow");
    await slider.focus();
    await press(page, "ArrowRight", 1);
    await expect.poll(() => status("slow")).toContain("running");
    await expect.poll(() => output("slow")).toBe("50"); // the old output stays
    const old = cell("slow").root.getByRole("group", { name: "Out of date" });
    const filter = () => old.locator("> *").evaluate((element) => getComputedStyle(element).filter);
    await expect.poll(filter).toContain("opacity(0.45)");
    await press(page, "ArrowRight", 1);
    await expect.poll(() => output("slow")).toBe("70");
    await expect.poll(() => status("slow")).toBe("up to date");
    expect(await old.count()).toBe(0);
  });

  test("stops with Stop, and follows again at the next change", { tags: "deep" }, async () => {
    const { page, cell, slider, run, output, status } = await open();
    await run("slow");
    await slider.focus();
    await press(page, "ArrowRight", 1);
    await cell("slow").button("Stop").click();
    await expect.poll(() => status("slow")).toBe("stopped");
    await slider.focus();
    await press(page, "ArrowRight", 1);
    await expect.poll(() => output("slow")).toBe("70");
  });
});

describe("every kind of input", () => {
  test("works by keyboard", { tags: "deep" }, async () => {
    const { page, control, run, output } = await open();
    await run("told");
    await control("Answers to wait for").focus();
    await press(page, "ArrowDown", 1);
    await control("Write back").focus();
    await press(page, "Space", 1);
    await page.getByRole("button", { name: "Seed: next" }).focus();
    await press(page, "Enter", 2);
    await expect.poll(() => output("told")).toBe('"100 ms, all, false, seed 3"');
    await control("Seed").fill("42");
    await expect.poll(() => output("told")).toContain("seed 42");
    await control("Seed").fill("");
    await control("Seed").blur();
    await expect.poll(() => control("Seed").inputValue()).toBe("42");
    await page.getByRole("button", { name: "Seed: previous" }).click();
    await expect.poll(() => output("told")).toContain("seed 41");
  });

  test(
    "is saved, and Reset restores the lesson's value and focuses the input",
    { tags: "deep" },
    async () => {
      const first = await open();
      await first.slider.focus();
      await press(first.page, "ArrowRight", 2);
      await first.control("Answers to wait for").selectOption("all");
      const address = first.page.url();
      await first.page.goto("about:blank"); // during the pause before the value is saved
      await first.page.goto(address);
      const { page, control, slider, run, output, focused } = await open();
      await expect.poll(() => slider.inputValue()).toBe("70");
      await run("told");
      await expect.poll(() => output("told")).toContain("140 ms, all");
      await page.getByRole("button", { name: "Reset Longest delay to 50 ms" }).click();
      await expect.poll(focused).toBe("range");
      await expect.poll(() => output("told")).toContain("100 ms, all");
      await page.reload();
      await expect.poll(() => control("Answers to wait for").inputValue()).toBe("all");
      await expect.poll(() => slider.inputValue()).toBe("50");
    },
  );

  test("changes in another tab too, where cells become stale but do not run", { tags: "deep" }, async () => {
    const here = await open();
    const there = await open(await openLesson(here.page.context(), here.page.url()));
    await there.run("told");
    await here.slider.focus();
    await press(here.page, "ArrowRight", 1);
    await expect.poll(() => there.slider.inputValue()).toBe("60");
    await expect.poll(() => there.status("told")).toBe("stale: “Longest delay” changed");
    await there.page.close();
  });

  test.each([
    ["light", ""],
    ["dark", dark],
  ])("passes axe and fits a phone, %s", { tags: "deep" }, async (_, css) => {
    const { page } = await open();
    const before = page.viewportSize()!;
    await page.setViewportSize({ width: 360, height: 740 });
    const style = await page.addStyleTag({ content: `${css} ` });
    expect(await barriers(page, "main")).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
    await style.evaluate((element) => (element as HTMLElement).remove());
    await page.setViewportSize(before);
  });
});

test("without scripts, the value is text", async () => {
  const plain = await stage.reader({ javaScriptEnabled: false });
  const page = await plain.newPage();
  const css = await readFile(new URL("./inputs.css", import.meta.url), "utf8");
  await page.setContent(`<style>${css}</style>${served()}`);
  const lines = await page.locator(".lc-input").allInnerTexts();
  expect(lines.map((line) => line.replace(/\s+/g, " "))).toEqual([
    "Longest delay 50 ms",
    "Answers to wait for majority",
    "Write back on",
    "Seed 1",
  ]);
  await expect
    .poll(() => page.locator(".lc-input :is(input, select, button)").filter({ visible: true }).count())
    .toBe(0);
  await plain.close();
});
