import { findBrowser } from "@lightcone/config/browser";
import { type Browser, chromium } from "@playwright/test";

export async function launchChromium(): Promise<Browser> {
  const found = findBrowser();
  if (found === null)
    throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  return chromium.launch({ executablePath: found.path, args: found.args });
}
