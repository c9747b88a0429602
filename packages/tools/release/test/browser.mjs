// @ts-check
import assert from "node:assert/strict";
import { findBrowser } from "@lightcone/config/browser";
import { chromium } from "@playwright/test";

/** @typedef {import("@playwright/test").Page} Page */

/** @type {Promise<import("@playwright/test").Browser> | undefined} */
let browser;

export const closeBrowser = async () => (await browser)?.close();

/**
 * Opens an address as a new reader. Fails if the browser reports an error, such as a missing file or a violated policy.
 * @param {string} url
 * @param {(page: Page) => Promise<unknown>} use
 * @param {{ hasServiceWorker?: boolean }} [options] Storing the page for offline use would slow down the other visits.
 */
export async function visit(url, use, { hasServiceWorker = false } = {}) {
  const found = findBrowser();
  assert(found !== null, "No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
  browser ??= chromium.launch({ executablePath: found.path, args: found.args });
  const page = await (await browser).newPage();
  page.setDefaultTimeout(180_000); // only a failure takes so long
  if (!hasServiceWorker) await page.addInitScript("delete Navigator.prototype.serviceWorker");
  /** @type {string[]} */
  const errors = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  page.on("console", (message) => {
    if (message.type() === "error") errors.push(`${message.text()} (${message.location().url})`);
  });
  await page
    .goto(url)
    .then(() => use(page))
    .catch(({ stack }) => errors.push(stack));
  const report = errors.join("\n");
  await page.close();
  assert(report === "", `At ${url}:\n${report}`);
}

/** Runs a cell, and returns it when its output is current. @param {Page} page @param {string} id */
export async function runCell(page, id) {
  const cell = page.locator(`#cell-${id}`);
  await cell.getByRole("button", { name: "Run", exact: true }).click();
  await cell.locator("[data-status]", { hasText: "up to date" }).waitFor();
  return cell;
}

/** Goes from the home page of a new course to its first lesson, and runs a cell. @param {Page} page */
export async function beginCourse(page) {
  await page.locator("#contents a").first().click();
  await runCell(page, "conversation");
}

/** Moves the slider of that lesson, and waits for an output that was not recorded. @param {Page} page */
export async function moveSlider(page) {
  await page.getByRole("slider", { name: "patience" }).fill("30");
  const hasText = /Questions from Ada: 4|Ada asks 4 times/; // an upgraded course has the words of its release
  await page.locator("#cell-conversation .lc-scene-caption", { hasText }).waitFor();
}

/** Uses a new course as its first reader would. @param {string} url */
export const readCourse = (url) => visit(url, (page) => beginCourse(page).then(() => moveSlider(page)));

/** Waits until the open page is available offline. @param {Page} page */
export async function whenStored(page) {
  const state = await page.locator("script[data-offline][data-state]").getAttribute("data-state");
  assert.equal(state, "stored", `${page.url()} was not stored.`);
}

/** Empties the browser's own cache, so that only the service worker can answer. @param {Page} page */
export async function clearHttpCache(page) {
  await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
}
