/** Folded cells: the way to their code, and the inputs in their frames. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { openLesson, setStage, showNew, type Stage } from "../../../test/stage.ts";

let stage: Stage;
let lesson: Awaited<ReturnType<typeof openLesson>>;
beforeAll(async () => {
  stage = await setStage("", "folded-page.tsx", ["sandbox"]);
  lesson = await openLesson(await stage.reader());
});
afterAll(() => stage.close());

const outputs = { scene: ".lc-scene-player", table: "table", value: "[aria-label^=Value]" };

test.each(Object.keys(outputs))(
  "the slider of a %s keeps its drag and its focus through any output",
  async (kind) => {
    const { page, cell } = lesson;
    await showNew(page, kind);
    const { root } = cell("figure");
    const slider = (await root.getByRole("slider").elementHandle())!;
    await slider.waitForElementState("enabled");
    await root.locator(outputs[kind]).waitFor();
    await slider.hover({ position: { x: 10, y: 20 } });
    const { x, y, width } = (await slider.boundingBox())!;
    await page.mouse.down();
    for (const [share, output] of [
      [0.9, ".lc-failure"],
      [0.5, outputs.table],
      [0.7, outputs.value],
      [0.3, outputs.scene],
    ] as const) {
      await page.mouse.move(x + share * width, y + 20);
      await root.locator(output).waitFor();
      expect(await slider.evaluate((element) => element === document.activeElement)).toBe(true);
      expect(await root.textContent()).not.toContain("cannot draw");
    }
    await page.mouse.up();
  },
);

test("Code leads to a setup cell, which stays in the text once it is edited", async () => {
  const { page, cell, edits } = lesson;
  const name = await showNew(page);
  expect(await cell("used").root.isVisible()).toBe(false);
  expect(await cell("unused").root.isVisible()).toBe(true);

  await cell("figure").button("Code").click();
  await cell("figure").root.getByRole("link", { name: "Cell 1" }).click();
  await cell("used").write("const pictures = {};");
  await expect.poll(edits).toHaveLength(1);

  await page.goto(`/?what=${name}`);
  await cell("used").button("Reset").waitFor();
  await cell("used").root.locator("summary").click();
  await cell("figure").button("Code").focus();
  expect(await cell("used").root.isVisible()).toBe(true);
});

test.each(["used", "unused"])("the address of the setup cell %s opens its code", async (id) => {
  await lesson.page.goto(`/?what=address#cell-${id}`);
  await expect.poll(() => lesson.cell(id).button("Edit").isVisible()).toBe(true);
});

test("the key for Edit opens the closed fold of an edited cell", async () => {
  await showNew(lesson.page);
  const figure = lesson.cell("figure");
  await figure.button("Code").click();
  await figure.write("1;");
  await figure.button("Code").click();
  await figure.root.locator(".lc-editor").waitFor({ state: "detached" });
  await figure.button("Code").press("e");
  await expect.poll(() => figure.root.locator(".lc-light-input:focus").count()).toBe(1);
});

test.each(Object.keys(outputs))("the mark on an outdated %s ends above its first words", async (kind) => {
  // A new reader, because a saved value of the slider would run the cell and replace the recorded output.
  const { cell } = await openLesson(await stage.reader(), `/?what=${kind}`);
  const output = cell("figure").root.locator(".lc-output");
  await output.locator(outputs[kind]).waitFor();
  const gap = await output.evaluate((element) => {
    const words = new Range();
    words.selectNode(document.createTreeWalker(element, NodeFilter.SHOW_TEXT).nextNode());
    const endOfMark =
      element.getBoundingClientRect().bottom - parseFloat(getComputedStyle(element, "::after").bottom);
    return words.getBoundingClientRect().top - endOfMark;
  });
  expect(gap).toBeGreaterThanOrEqual(0);
});
