// @ts-check
/**
 * Measures the time from a click on "Next" to the first painted text of the next lesson, in each installed browser. The
 * baseline is the same click without the time in which a browser can prepare the lesson. Chromium without windows never
 * prepares one, so set CHROMIUM_PATH to the whole browser. Needs the last build of the site.
 */
import { installedEngines, startBrowser } from "@lightcone/config/engines";
import { serve } from "@lightcone/site/serve";
import { setTimeout as pause } from "node:timers/promises";
import { median } from "./median.mjs";

/** The lessons after these are among the longest. */
const lessons = ["synchronous", "crash-recovery", "omission", "consistency-models", "raft"];

/** The time in which a reader finishes the last two screens. */
const readingMs = 2_000;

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

/** In the page: waits until the lesson has loaded and has its final height. */
async function settle() {
  dispatchEvent(new Event("scroll"));
  while (document.querySelector("[data-layout], .lc-run:disabled")) await new Promise(requestAnimationFrame);
}

/** In the next page: the milliseconds since the click. */
const timeToText = () =>
  performance.timeOrigin +
  (performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? NaN) -
  Number(localStorage.getItem("clicked"));

const site = await serve({ port: 0 });
console.log(
  `From the click to the first text: the median and the longest of ${lessons.length} lessons; goal: below 100 ms`,
);
try {
  for (const engine of installedEngines()) {
    const browser = await startBrowser(engine);
    try {
      for (const waitMs of [readingMs, 0]) {
        const times = [];
        for (const slug of lessons) {
          await browser.open(`${site.url}lessons/${slug}/`);
          await browser.evaluate(settle);
          const point = await browser.evaluate(reachLink);
          await pause(waitMs);
          await browser.clickAt(point);
          await pause(1_500);
          times.push(await browser.evaluate(timeToText));
        }
        const figures = [median(times), Math.max(...times)].map((ms) => `${ms.toFixed(0).padStart(6)} ms`);
        console.log(
          engine.padEnd(10) + (waitMs === 0 ? "at once" : "after reading").padEnd(14) + figures.join(""),
        );
      }
    } finally {
      await browser.close();
    }
  }
} finally {
  await site.close();
}
