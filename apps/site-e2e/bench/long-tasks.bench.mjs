// @ts-check
/**
 * Prints the longest task of the main thread while Chromium loads a page on a phone's screen. Lighthouse simulates its phone by
 * multiplying the time of a task by 4, or by 2 if the task has a layout, and so does this benchmark. The baseline is an empty page.
 * The arguments are the slugs of lessons. Needs the last build of the site.
 */
import { findBrowser } from "@lightcone/config/browser";
import { serve } from "@lightcone/site-builder";
import { launch } from "puppeteer-core";
import { median } from "./median.mjs";

/** @typedef {{ name: string, pid: number, tid: number, ts: number, dur?: number, tdur?: number }} TraceEvent */

const lessons = process.argv.length > 2 ? process.argv.slice(2) : ["end-to-end", "matrix", "raft", "paxos"];
const rounds = 5;
const phone = { width: 412, height: 823, deviceScaleFactor: 1.75, isMobile: true, hasTouch: true };

/**
 * The simulated milliseconds of the longest task: on the clock, and without the time in which other threads had the core.
 * @param {TraceEvent[]} events
 */
function longestTask(events) {
  const parser = events.findLast(({ name }) => name === "ParseHTML");
  const own = events.filter(({ pid, tid }) => pid === parser?.pid && tid === parser.tid);
  const layouts = own.filter(({ name }) => name === "Layout");
  const tasks = own
    .filter(({ name }) => name === "RunTask")
    .map(({ ts, dur = 0, tdur = 0 }) => {
      const slowdown = layouts.some((layout) => layout.ts >= ts && layout.ts < ts + dur) ? 2 : 4;
      return { clockMs: (dur * slowdown) / 1000, ownMs: (tdur * slowdown) / 1000 };
    });
  return {
    clockMs: Math.max(...tasks.map(({ clockMs }) => clockMs)),
    ownMs: Math.max(...tasks.map(({ ownMs }) => ownMs)),
  };
}

const found = findBrowser();
if (!found) throw new Error("No Chromium was found: install one, or set CHROMIUM_PATH to its path.");
const site = await serve({ port: 0 });
const headless = /headless.shell/.test(found.path) ? "shell" : true;
const browser = await launch({
  executablePath: found.path,
  args: found.args,
  headless,
  defaultViewport: phone,
});

/** Loads a page with an empty cache, until its buttons work. @param {string} path */
async function load(path) {
  const context = await browser.createBrowserContext();
  const page = await context.newPage();
  await page.tracing.start({ categories: ["devtools.timeline", "disabled-by-default-devtools.timeline"] });
  await page.goto(site.url + path);
  await page.waitForFunction(() => !document.querySelector(".lc-run:disabled"), { polling: 200 });
  const trace = new TextDecoder().decode(await page.tracing.stop());
  await context.close();
  return longestTask(JSON.parse(trace).traceEvents);
}

const pages = [
  { name: "an empty page", path: "robots.txt" },
  { name: "the home page", path: "" },
  ...lessons.map((slug) => ({ name: slug, path: `lessons/${slug}/` })),
];

console.log(`The longest task on Lighthouse's phone, medians of ${rounds} loads; goal: below 50 ms`);
console.log(`${"".padEnd(24)}on the clock  own time`);
try {
  for (const { name, path } of pages) {
    const loads = [];
    for (let round = 0; round < rounds; round++) loads.push(await load(path));
    const figures = [median(loads.map(({ clockMs }) => clockMs)), median(loads.map(({ ownMs }) => ownMs))];
    console.log(name.padEnd(26) + figures.map((ms) => `${ms.toFixed(0).padStart(7)} ms`).join(""));
  }
} finally {
  await Promise.all([browser.close(), site.close()]);
}
