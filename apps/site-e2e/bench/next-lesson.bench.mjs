// @ts-check
/**
 * Measures the time from a click on "Next" to the first painted text of the next lesson, in Chromium. The baseline is the same click
 * without the time in which the browser prepares the lesson. Needs the last build of the site.
 */
import { findBrowser } from "@lightcone/config/browser";
import { serve } from "@lightcone/site/serve";
import { setTimeout as pause } from "node:timers/promises";
import { connect, launch } from "puppeteer-core";
import { median } from "./median.mjs";

/** The lessons after these are among the longest. */
const lessons = ["synchronous", "crash-recovery", "omission", "consistency-models", "raft"];

/** The time in which a reader finishes the last two screens, and the time in which a page loads and is stored. */
const [readingMs, loadingMs] = [3_000, 2_000];

/** In the page: scrolls to the link, and returns its middle. The time of the click is kept for the next page. */
function reachLink() {
  const link = /** @type {HTMLElement} */ (document.querySelector("a[rel=next]"));
  addEventListener("click", ({ timeStamp }) =>
    localStorage.setItem("clicked", String(performance.timeOrigin + timeStamp)),
  );
  link.scrollIntoView({ block: "center", behavior: "instant" });
  const { x, y, width, height } = link.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

/** In the next page: the milliseconds since the click. */
function timeToText() {
  if (document.querySelector(".lc-run:disabled")) throw new Error("The next lesson did not start.");
  const paintedAt = performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? NaN;
  return performance.timeOrigin + paintedAt - Number(localStorage.getItem("clicked"));
}

const found = findBrowser();
if (!found) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
const site = await serve({ port: 0 });
const headless = /headless.shell/.test(found.path) ? "shell" : true;
const defaultViewport = { width: 1280, height: 900 };
const browser = await launch({ executablePath: found.path, args: found.args, headless, defaultViewport });

/**
 * Uses the browser's tab. Puppeteer loses a tab when a prepared page replaces its page, so each use has a new connection.
 * @template Result @param {(page: import("puppeteer-core").Page) => Promise<Result>} use
 */
async function inTab(use) {
  const connection = await connect({ browserWSEndpoint: browser.wsEndpoint(), defaultViewport });
  const [page] = await connection.pages();
  if (page === undefined) throw new Error("The browser has no tab.");
  return use(page).finally(() => connection.disconnect());
}

console.log(
  `From the click to the first text: the median and the longest of ${lessons.length} lessons; goal: below 100 ms`,
);
try {
  for (const waitMs of [readingMs, 0]) {
    const times = [];
    for (const slug of lessons) {
      await inTab(async (page) => {
        await page.goto(`${site.url}lessons/${slug}/`);
        await page.keyboard.press("Shift"); // a key lays out the whole lesson
        await pause(loadingMs);
        const { x, y } = await page.evaluate(reachLink);
        await pause(waitMs);
        await page.mouse.click(x, y);
        await pause(loadingMs);
      });
      times.push(await inTab((page) => page.evaluate(timeToText)));
    }
    const figures = [median(times), Math.max(...times)].map((ms) => `${ms.toFixed(0).padStart(6)} ms`);
    console.log((waitMs === 0 ? "at once" : "after reading").padEnd(14) + figures.join(""));
  }
} finally {
  await Promise.all([browser.close(), site.close()]);
}
