/** A reader on a first visit to the site, and the steps that many visits share. */
import type { Locator, Page } from "@playwright/test";
import { build } from "esbuild";
import type { Case, Figures } from "./compare-sites.ts";
import { type Device, inNewProfile } from "./devices.ts";
import type { stopwatch as Stopwatch } from "./in-page.ts";

declare const stopwatch: typeof Stopwatch;

export type Reader = {
  readonly page: Page;
  readonly site: string;
  /** The checkout that the site was built from. */
  readonly root: string;
  /** Clicks or taps, without hovering first. */
  press(x: number, y: number): Promise<void>;
};

/** All figures of a visit are milliseconds. */
export type Visit = (reader: Reader) => Promise<Figures>;

export const readingMs = 3_000;
/** From the last key to the click on a button. */
export const reachingMs = 1_000;
const patienceMs = 30_000;

export const caseOf = (title: string, device: Device, visit: Visit): Case => ({
  title,
  measure: (browser, { place, root }) =>
    inNewProfile(browser, place, device, async ({ page, site }) => {
      await page.context().addInitScript(await stopwatchScript());
      await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
      return visit({
        page,
        site,
        root,
        press: (x, y) => (device.screen.hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y)),
      });
    }),
});

async function stopwatchScript(): Promise<string> {
  const contents = `import { stopwatch } from "./in-page.ts"; globalThis.stopwatch = stopwatch;`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  return (await build({ stdin, bundle: true, write: false })).outputFiles[0]!.text;
}

/** Replaces the text of the editor that has the focus. Monaco would indent typed text and close its brackets. */
export async function paste({ page }: Reader, code: string): Promise<void> {
  await page.waitForFunction(() => stopwatch.isInEditor());
  await page.keyboard.press("ControlOrMeta+A");
  await page.evaluate((text) => navigator.clipboard.writeText(text), code);
  await page.keyboard.press("ControlOrMeta+V");
}

export const sourceOf = async (cell: Locator): Promise<string> =>
  (await cell.locator(".lc-listing code").allTextContents()).join("");

export const editButtonOf = (cell: Locator) => cell.locator(".lc-bar button:text-is('Edit')");

export async function open({ page, site }: Reader, path: string): Promise<void> {
  await page.goto(site + path);
  await page.locator(".lc-run:enabled").first().waitFor({ state: "attached" });
}

/** The reader uncovers the output of an element's cell, scrolls to it with a finger on the margin, and reads. */
export async function read(reader: Reader, element: Locator): Promise<void> {
  const cover = cellOf(element).locator(".lc-cover button");
  if ((await cover.count()) > 0) await cover.first().dispatchEvent("click");
  const { y } = (await element.boundingBox())!;
  if (y > reader.page.viewportSize()!.height) await reader.press(1, 300);
  await element.evaluate((shown) => shown.scrollIntoView({ block: "center", behavior: "instant" }));
  await reader.page.waitForTimeout(readingMs);
}

/** The cell around an element, or the next one. */
export const cellOf = (element: Locator) =>
  element.locator("xpath=(ancestor::section | following::section)[@class='lc-cell']").first();

export async function press(reader: Reader, element: Locator, share = 0.5): Promise<void> {
  const { x, y, width, height } = (await element.boundingBox())!;
  await reader.press(x + share * width, y + height / 2);
}

export async function waitMs(page: Page): Promise<number> {
  const ms = await page.evaluate(
    (limitMs) =>
      Promise.race([stopwatch.waitMs(), new Promise<null>((resolve) => setTimeout(resolve, limitMs, null))]),
    patienceMs,
  );
  if (ms === null) throw new Error(`The picture did not change within ${patienceMs / 1000} s.`);
  return ms;
}

/** Presses "Attack my code", and returns the milliseconds until the page shows the opponent's moves. */
export async function attack(reader: Reader, cell: Locator): Promise<number> {
  await reader.page.evaluate(() => stopwatch.expectText(".lc-shown-moves"));
  await press(reader, cell.locator(".lc-attack"));
  return waitMs(reader.page);
}
