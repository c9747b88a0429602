// Finds Firefox and WebKit for the tests. `find-browser.mjs` finds Chromium.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

/** @returns {string | undefined} */
const onPath = (/** @type {string} */ name) =>
  (process.env.PATH ?? "")
    .split(delimiter)
    .filter(Boolean)
    .map((folder) => join(folder, name))
    .find((path) => existsSync(path));

/** The installers of macOS and Windows do not put Firefox on the PATH. */
const firefoxPrograms = () => [
  "/Applications/Firefox.app/Contents/MacOS/firefox",
  join(process.env.ProgramFiles ?? "/", "Mozilla Firefox/firefox.exe"),
];

/** @returns {string | undefined} */
export const findFirefox = () =>
  process.env.FIREFOX_PATH ||
  (onPath("firefox-esr") ?? onPath("firefox") ?? firefoxPrograms().find((path) => existsSync(path)));

/** WebKitGTK cannot run without a window, so it needs a display server too. */
export function findWebKit() {
  const driver = onPath("WebKitWebDriver");
  const display = onPath("Xvfb");
  return driver === undefined || display === undefined ? undefined : { driver, display };
}

/** For each engine, a line that says that it is missing and how to get it. */
export const missingLines = {
  chromium: "No Chromium was found: install one, or set CHROMIUM_PATH to its path.",
  firefox:
    "No Firefox was found, so no test runs in it: install firefox-esr, or set FIREFOX_PATH to its path.",
  webkit:
    "No WebKit was found, so no test runs in it: on Linux, install xvfb and webkitgtk-webdriver (webkit2gtk-driver on older systems).",
};

/**
 * The engines that are not installed. Chromium is never among them, because the tests cannot start without it.
 *
 * @returns {("firefox" | "webkit")[]}
 */
export const missingEngines = () => [
  ...(findFirefox() ? [] : /** @type {const} */ (["firefox"])),
  ...(findWebKit() ? [] : /** @type {const} */ (["webkit"])),
];
