import { type Browser, chromium } from "playwright-core";
import { findBrowser } from "../bin/find-browser.mjs";

let started: Promise<Browser> | null = null;

/**
 * The Chromium that all test files of a process share, because starting one takes longer than many tests. A test opens a
 * separate context for each reader and closes it at the end. The browser ends with the process.
 *
 * @throws {Error} if there is no Chromium.
 */
export async function sharedBrowser(): Promise<Browser> {
  const browser = await (started ??= launch());
  if (browser.isConnected()) return browser;
  started = null; // a test closed it
  return sharedBrowser();
}

function launch(): Promise<Browser> {
  const found = findBrowser();
  if (!found) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  return chromium.launch({ executablePath: found.path, args: found.args });
}
