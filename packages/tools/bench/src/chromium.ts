import { findBrowser } from "@lightcone/config/browser";
import { type Browser, chromium } from "@playwright/test";

export async function launchChromium(): Promise<Browser> {
  const found = findBrowser();
  if (found === null)
    throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  return chromium.launch({ executablePath: found.path, args: found.args });
}

/** Returns a function that reads the CPU time of the browser's processes, or of those of one type, in milliseconds. */
export async function cpuClock(browser: Browser, only?: "renderer"): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  const secondsById = new Map<number, number>(); // a process that has ended keeps its last reading
  return async () => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    for (const { id, type, cpuTime } of processInfo)
      if (only === undefined || type === only)
        secondsById.set(id, Math.max(cpuTime, secondsById.get(id) ?? 0));
    return [...secondsById.values()].reduce((sum, seconds) => sum + seconds * 1000, 0);
  };
}
