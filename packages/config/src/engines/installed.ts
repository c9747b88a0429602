/**
 * Finds the programs of each engine.
 *
 * @reads .
 */
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { findBrowser } from "../../bin/find-browser.mjs";
import type { Engine } from "./driver.ts";

const onPath = (name: string): string | undefined =>
  (process.env["PATH"] ?? "")
    .split(delimiter)
    .filter((folder) => folder !== "")
    .map((folder) => join(folder, name))
    .find((path) => existsSync(path));

/** The installers of macOS and Windows do not put Firefox on the PATH. */
const firefoxPrograms = (): string[] => [
  "/Applications/Firefox.app/Contents/MacOS/firefox",
  join(process.env["ProgramFiles"] ?? "/", "Mozilla Firefox/firefox.exe"),
];

export const findFirefox = (): string | undefined =>
  process.env["FIREFOX_PATH"] ||
  (onPath("firefox-esr") ?? onPath("firefox") ?? firefoxPrograms().find((path) => existsSync(path)));

/** WebKitGTK cannot run without a window, so it needs a display server too. */
export function findWebKit(): { readonly driver: string; readonly display: string } | undefined {
  const [driver, display] = [onPath("WebKitWebDriver"), onPath("Xvfb")];
  return driver === undefined || display === undefined ? undefined : { driver, display };
}

const programs: Record<Engine, { readonly find: () => unknown; readonly advice: string }> = {
  chromium: { find: findBrowser, advice: "install chromium-headless-shell, or set CHROMIUM_PATH" },
  firefox: { find: findFirefox, advice: "install firefox-esr, or set FIREFOX_PATH" },
  webkit: { find: findWebKit, advice: "install webkit2gtk-driver and xvfb (Linux only)" },
};

export const isInstalled = (engine: Engine): boolean => Boolean(programs[engine].find());

/** A sentence that names a missing browser and says how to get it. */
export const missingLine = (engine: Engine): string =>
  `The tests did not find ${engine}: ${programs[engine].advice}.`;
