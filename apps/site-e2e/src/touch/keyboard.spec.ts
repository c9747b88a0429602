import { expect, test } from "../course.ts";
import { awkwardControls, devices, isInReach, showKeyboard } from "./device.ts";
import { selectCode } from "../light-editor.ts";

const longCode = Array.from({ length: 70 }, (_, line) => `const n${line} = ${line};`).join("\n");

for (const [name, device] of Object.entries(devices))
  test.describe(`on a ${name}`, () => {
    test.use({ ...device, reducedMotion: "no-preference" }); // the page scrolls by itself

    test(`the caret, Run and the error stay in reach while a keyboard covers the cell${name === "phone" ? " @quick" : ""}`, async ({
      course,
      page,
    }) => {
      await course.open();
      const cell = course.cell("timeouts");
      const editor = cell.locator.getByRole("textbox");
      await cell.button("Edit").tap();
      await editor.fill(longCode);
      expect(await awkwardControls(page)).toEqual([]);

      // The caret is in the middle of the code, on the lowest line that is visible without a keyboard.
      const line = cell.locator.locator(".lc-light .lc-token-literal").getByText("35", { exact: true });
      await selectCode(editor, longCode.indexOf("\nconst n36"));
      await line.evaluate((each) => scrollBy(0, each.getBoundingClientRect().bottom - innerHeight + 70));
      const isAboveBar = async (element: typeof line) => {
        const box = await element.boundingBox();
        const bar = await cell.locator.locator(".lc-bar").boundingBox();
        return box!.y >= 0 && box!.y + box!.height <= bar!.y;
      };
      await showKeyboard(page, device.viewport.height * 0.45);
      await expect.poll(() => isInReach(cell.button("Run"))).toBe(true);
      await expect.poll(() => isAboveBar(line)).toBe(true);

      await page.keyboard.type('\n\n\nthrow new Error("too early");');
      await expect.poll(() => isAboveBar(cell.locator.locator(".lc-token-string"))).toBe(true);
      expect(await isInReach(cell.button("Run"))).toBe(true);

      // Playwright's own tap would scroll to the button first.
      const { x, y, width, height } = (await cell.button("Run").boundingBox())!;
      await page.touchscreen.tap(x + width / 2, y + height / 2);
      await expect(cell.failure).toContainText("Line 39: Error: too early");
      await expect(editor).not.toBeFocused();
      expect(await isInReach(cell.failure)).toBe(true);
      await showKeyboard(page, 0);
      expect(await isInReach(cell.failure)).toBe(true);
      expect(await isInReach(cell.button("Run"))).toBe(true);
    });
  });
