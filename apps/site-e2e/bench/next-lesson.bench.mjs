// @ts-check
/**
 * Measures the time from a click on "Next" to the first painted text of the next lesson, in Chromium. The baseline is the same click
 * if the browser has not prepared the lesson. Needs the last build of the site.
 */
import { serve } from "@lightcone/site-builder";
import { setTimeout as pause } from "node:timers/promises";
import { median } from "./median.mjs";
import { openTab } from "./plain-tab.mjs";

/** The lessons after these are among the longest. */
const lessons = ["synchronous", "crash-recovery", "omission", "consistency-models", "raft"];

/** The time in which a page loads and is stored. */
const loadingMs = 2_000;

/** `readingMs` is the time between the jump to the link and the click. */
const rows = [
  { name: "after reading", readingMs: 3_000, mayPrepare: true },
  { name: "at once", readingMs: 0, mayPrepare: true },
  { name: "not prepared", readingMs: 0, mayPrepare: false },
];

/** In the page: the speculation rules then match no link. */
function preventPreparing() {
  document.querySelector("a[rel=next]")?.setAttribute("rel", "next nofollow");
}

/** In the page: scrolls to the link, and returns its middle. The time of the click is kept for the next page. */
function reachLink() {
  const link = /** @type {HTMLElement} */ (document.querySelector("a[rel~=next]"));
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

const site = await serve({ port: 0 });
const tab = await openTab();

console.log(
  `From the click to the first text: the median and the longest of ${lessons.length} lessons; goal: below 100 ms`,
);
try {
  for (const { name, readingMs, mayPrepare } of rows) {
    const times = [];
    for (const slug of lessons) {
      await tab.withPage(async (page) => {
        await page.open(`${site.url}lessons/${slug}/`);
        if (!mayPrepare) await page.evaluate(preventPreparing);
        await page.press("Shift"); // a key lays out the whole lesson
        await pause(loadingMs);
        const middle = await page.evaluate(reachLink);
        await pause(readingMs);
        await page.click(middle);
        await pause(loadingMs);
      });
      times.push(await tab.withPage((page) => page.evaluate(timeToText)));
    }
    const figures = [median(times), Math.max(...times)].map((ms) => `${ms.toFixed(0).padStart(6)} ms`);
    console.log(name.padEnd(14) + figures.join(""));
  }
} finally {
  await Promise.all([tab.close(), site.close()]);
}
