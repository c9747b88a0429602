import type { Tab } from "../waits/devices.ts";

const quietMs = 5_000;

/** All downloads of the page and of its service worker, before and after the reader's first gesture. */
export async function downloads(tab: Tab, path: string): Promise<Record<string, number>> {
  const { page, site } = tab;
  await page.goto(site + path);
  const script = page.locator("script[data-offline][data-state]");
  const state = await script.getAttribute("data-state", { timeout: 0 });
  if (state !== "stored") throw new Error(`The page was not stored: its state is "${state}".`);
  const unasked = await kilobytesWhenQuiet(tab);
  await page.locator("h1").click();
  return { "kB without a gesture": unasked, "kB with a click": await kilobytesWhenQuiet(tab) };
}

async function kilobytesWhenQuiet({ page, downloadedBytes }: Tab): Promise<number> {
  for (;;) {
    const before = downloadedBytes();
    await page.waitForTimeout(quietMs);
    if (downloadedBytes() === before) return before / 1000;
  }
}
