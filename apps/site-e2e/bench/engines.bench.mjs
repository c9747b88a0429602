// @ts-check
/**
 * Measures warm runs of a real lesson in each installed browser. The browsers take turns, so that a busy machine slows
 * all of them alike. The baseline is Chromium. Needs an exported site: the last build, or the folder in the argument.
 */
import { engines, startBrowser } from "@lightcone/config/engines";
import { serve } from "@lightcone/site-builder";
import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { median } from "./median.mjs";

const lesson = "lessons/method/";
const cells = { "own-coin": "a value", "two-tickets": "a picture", "thousand-mornings": "1,000 seeds" };
const warmRounds = 2;
const rounds = 11;

/** A reader's pause between two clicks. It lets the next worker warm up before another browser is measured. */
const pauseMs = 1_000;

/** In the page: notes when a request goes to the sandbox and when its result arrives, and waits until Run works. */
async function prepare() {
  const { postMessage } = MessagePort.prototype;
  const watched = new WeakSet();
  MessagePort.prototype.postMessage = function (/** @type {any} */ message, /** @type {any} */ transfer) {
    if (message?.type === "run") {
      performance.mark("request");
      const hear = this.onmessage;
      if (!watched.has(this))
        this.onmessage = (event) => {
          if (event.data.type === "done") performance.mark("result");
          hear?.call(this, event);
        };
      watched.add(this);
    }
    postMessage.call(this, message, transfer);
  };
  while (document.querySelector(".lc-run:disabled")) await new Promise(requestAnimationFrame);
  for (const button of document.querySelectorAll(".lc-cover button"))
    /** @type {HTMLElement} */ (button).click();
}

/** In the page: scrolls to the bar of a cell. */
const scrollToCell = (/** @type {string} */ id) =>
  document.querySelector(`#cell-${id} .lc-run`)?.scrollIntoView({ block: "start", behavior: "instant" });

/** In the page: clicks Run, and returns the milliseconds of each stage. */
async function timeRun(/** @type {string} */ id) {
  const run = /** @type {HTMLElement} */ (document.querySelector(`#cell-${id} .lc-run`));
  const status = /** @type {HTMLElement} */ (document.querySelector(`#cell-${id} [data-standing]`));
  const timeOf = (/** @type {string} */ mark) => performance.getEntriesByName(mark)[0]?.startTime ?? NaN;
  performance.clearMarks();
  const clicked = performance.now();
  await new Promise((resolve) => {
    const observer = new MutationObserver(() => {
      if (status.dataset["standing"] === "running") return;
      observer.disconnect();
      resolve(null);
    });
    observer.observe(status, { attributes: true });
    run.click();
  });
  const shown = performance.now();
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  if (status.dataset["standing"] !== "done") throw new Error(`The cell "${id}" says: ${status.textContent}`);
  return {
    sandbox: timeOf("result") - timeOf("request"),
    output: shown - clicked,
    paint: performance.now() - clicked,
  };
}

const stages = /** @type {const} */ ([
  ["sandbox", "From the request to the result"],
  ["output", "From the click to the output in the page; goal in Chromium: below 30 ms for a short run"],
  ["paint", "From the click to the painted output"],
]);

const [, , folder] = process.argv;
const site = await serve({ port: 0, ...(folder && { dir: resolve(folder) }) });
/** @type {import("@lightcone/config/engines").Driver[]} */
const browsers = [];
/** @type {({ engine: string, id: string } & Awaited<ReturnType<typeof timeRun>>)[]} */
const runs = [];
try {
  for (const engine of engines)
    await startBrowser(engine).then(
      (browser) => browsers.push(browser),
      (cause) => console.log(`The table leaves out ${engine}, which did not start: ${cause}`),
    );
  await Promise.all(browsers.map((each) => each.open(site.url + lesson).then(() => each.evaluate(prepare))));
  for (const id of Object.keys(cells)) {
    for (const browser of browsers) await browser.evaluate(scrollToCell, id);
    for (let round = 0; round < warmRounds; round += 1)
      await Promise.all(browsers.map((browser) => browser.evaluate(timeRun, id)));
    await pause(1.5 * pauseMs);
    for (let round = 0; round < rounds; round += 1)
      for (const browser of browsers) {
        runs.push({ engine: browser.engine, id, ...(await browser.evaluate(timeRun, id)) });
        await pause(pauseMs);
      }
  }
} finally {
  await Promise.all([site, ...browsers].map((each) => each.close()));
}

const row = (/** @type {string} */ name, /** @type {string[]} */ columns) =>
  console.log(name.padEnd(14) + columns.map((column) => column.padStart(20)).join(""));
const measured = browsers.map(({ engine }) => engine);
console.log(`Medians of ${rounds} warm runs, and multiples of ${measured[0]}; goal for WebKit: below 1.5`);
for (const [stage, title] of stages) {
  console.log(`\n${title}`);
  row("", measured);
  for (const [id, name] of Object.entries(cells)) {
    const times = measured.map((engine) =>
      median(runs.filter((run) => run.engine === engine && run.id === id).map((run) => run[stage])),
    );
    row(
      name,
      times.map((ms) => `${ms.toFixed(1)} ms  ${(ms / (times[0] ?? NaN)).toFixed(2)}`),
    );
  }
}
