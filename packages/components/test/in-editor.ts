import type { Locator, Page } from "@playwright/test";
import { readCode } from "./read-code.ts";

/** A browser configuration for each kind of editor. */
export const readers = {
  light: { viewport: { width: 360, height: 780 }, hasTouch: true, isMobile: true },
  Monaco: { viewport: { width: 1000, height: 900 } },
} as const;

/** A cell of a page, with either kind of editor. */
export function inEditor(page: Page, id: string) {
  const root = page.locator(`#cell-${id}`);
  const button = (name: string): Locator => root.getByRole("button", { name, exact: true });
  const isLight = () => root.locator(".lc-light").count();
  return {
    root,
    button,
    status: root.locator("[data-status]"),
    output: root.locator(".lc-output"),
    /** Opens the editor and waits until it has the focus. */
    async open() {
      await button("Edit").click();
      await root.locator('.lc-editor[data-ready="true"]').waitFor();
      await page.waitForFunction(
        (editor) => editor?.contains(document.activeElement),
        await root.locator(".lc-editor").elementHandle(),
      );
    },
    /** The text in the editor. */
    async text() {
      if ((await isLight()) > 0) return readCode(root.locator(".lc-light-input"));
      // One step in the page, because Monaco may remove a line at any time.
      return root.locator(".view-line").evaluateAll((lines) =>
        lines
          .sort((a, b) => Number.parseFloat(a.style.top) - Number.parseFloat(b.style.top))
          .map((line) => line.textContent!.replaceAll("\u00a0", " "))
          .join("\n"),
      );
    },
    /** Replaces the whole text. */
    async write(source: string) {
      await page.keyboard.press("ControlOrMeta+A");
      await page.keyboard.insertText(source);
    },
    /** Moves the cursor to a place. Line and column start at 1. */
    async goTo(line: number, column: number) {
      await page.keyboard.press("ControlOrMeta+Home");
      for (let step = 1; step < line; step++) await page.keyboard.press("ArrowDown");
      await page.keyboard.press("Home");
      for (let step = 1; step < column; step++) await page.keyboard.press("ArrowRight");
    },
    /** The messages next to lines, with or without an editor. */
    async message() {
      const parts = await root.locator(".lc-line-message, .lc-failed-message").allTextContents();
      return parts.join("").trim().replaceAll("\u00a0", " "); // Monaco may split it into several elements
    },
    /** The middle of the band on a failed line, in pixels from the top of the code; null if there is none. */
    band: () =>
      // One step in the page, because Monaco replaces the element whenever it redraws.
      root.evaluate((cell) => {
        const box = cell
          .querySelector(".lc-line-mark, .view-overlays .lc-failed-line")
          ?.getBoundingClientRect();
        const code = cell.querySelector(".lc-code")!.getBoundingClientRect();
        return box ? box.y + box.height / 2 - code.y : null;
      }),
  };
}

/** The cell whose editor has the focus; null if there is none. */
export const editedCell = (page: Page): Promise<string | null> =>
  page.evaluate(() => {
    const editor = document.activeElement?.closest(".lc-editor");
    return editor?.closest(".lc-cell")?.id.replace("cell-", "") ?? null;
  });
