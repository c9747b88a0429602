import { findBrowser } from "@lightcone/config/browser";
import { type Browser, chromium } from "@playwright/test";

export async function launchChromium(): Promise<Browser> {
  const found = findBrowser();
  if (found === null)
    throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  return chromium.launch({ executablePath: found.path, args: found.args });
}

/** Returns a function that reads the CPU time of all running processes of the browser, in milliseconds. */
export async function cpuClock(browser: Browser): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  return async () => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
  };
}
