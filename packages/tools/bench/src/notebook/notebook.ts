/** Measures the CPU time of all processes of the browser while a reader opens, runs and edits a long notebook. */
import type { Browser, Page } from "@playwright/test";
import { cpuClock, launchChromium } from "../chromium.ts";
import type { Part } from "../part.ts";
import { median } from "../report.ts";
import { printTable } from "../table.ts";
import { hostOf, sitesToCompare } from "../waits/sites.ts";
import { type Sample, samples } from "./notebooks.ts";

/** Milliseconds of CPU time, by the name of the work. */
type Costs = Readonly<Record<string, number>>;

/** A visit that takes longer is not repeated. */
const longVisitMs = 60_000;
const stepLimitMs = 120_000;
const runLimitMs = 1_800_000;
/** Each step includes the work that follows it, such as drawing, saving and checking types. */
const aftermathMs = 1_500;
const editorStartMs = 8_000;
const typed = "// 45678901234567890";

export const notebook: Part = async ({ rounds, isSelected, earlier, site }) => {
  const cases = samples.filter(({ title }) => isSelected(title));
  if (cases.length === 0) return;
  const sides = await sitesToCompare(site, earlier);

  const rows: string[][] = [];
  for (const sample of cases) {
    const costs = sides.map((): Costs[] => []);
    const finished = new Set<number>();
    for (let round = 0; round < rounds; round++)
      for (const [side, { name, place }] of sides.entries()) {
        if (finished.has(side)) continue;
        const startMs = performance.now();
        const found = await visitSite(place, sample);
        for (const [work, ms] of Object.entries(found))
          console.error(`${sample.title} (${name}), ${work}: ${ms.toFixed(0)} ms`);
        costs[side]!.push(found);
        if (performance.now() - startMs > longVisitMs) finished.add(side);
      }
    for (const work of Object.keys(costs[0]![0]!)) {
      const medians = costs.map((side) => median(side.map((each) => each[work]!)));
      const ratios = medians.slice(1).map((ms) => (ms / medians[0]!).toFixed(2));
      rows.push([sample.title, work, ...medians.map((ms) => ms.toFixed(0)), ...ratios]);
    }
  }
  const head = sides.map(({ name }) => `CPU ms, ${name}`);
  printTable(["", "work", ...head, ...(earlier ? ["time / now"] : [])], rows);
};

/** Each visit has a new browser, so no process of an earlier one ends meanwhile and takes its time along. */
async function visitSite(place: string, sample: Sample): Promise<Costs> {
  const host = await hostOf(place);
  const browser = await launchChromium();
  try {
    return await visit(browser, `${host.url}notebook/#${sample.fragment}`, sample.cells);
  } finally {
    await browser.close();
    await host.close();
  }
}

async function visit(browser: Browser, address: string, cells: number): Promise<Costs> {
  // Storing the site for offline use is not work of the notebook.
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, serviceWorkers: "block" });
  page.setDefaultTimeout(stepLimitMs);
  const cpuMs = await cpuClock(browser);
  const costOf = async (step: () => Promise<unknown>) => {
    const before = await cpuMs();
    await step();
    await page.waitForTimeout(aftermathMs);
    return (await cpuMs()) - before;
  };

  const opening = await costOf(async () => {
    await page.goto(address);
    await waitForCount(page, ".lc-run:enabled", cells);
  });
  const running = await costOf(async () => {
    await page.locator(".lc-notebook-head button:text-is('Run all')").click();
    await waitForCount(page, "[data-status=done], [data-status=failed]", cells, runLimitMs);
  });
  const failures = await page.locator(".lc-failure").allTextContents();
  if (failures.length > 0) throw new Error(`A cell of the notebook failed: ${failures[0]}`);

  await page.locator("#cell-code-1 .lc-bar button:text-is('Edit')").click();
  await waitForCount(page, ".lc-editor[data-ready=true]", 1);
  await page.waitForTimeout(editorStartMs);
  const typing = await costOf(() => page.keyboard.type(typed, { delay: 100 }));
  await page.locator("#cell-code-1 [data-status=edited]").waitFor();
  return { opening, "Run all, each cell": running / cells, "typing, each key": typing / typed.length };
}

const waitForCount = (page: Page, selector: string, count: number, timeout = stepLimitMs) =>
  page.waitForFunction(
    (wanted) => document.querySelectorAll(wanted.selector).length >= wanted.count,
    { selector, count },
    { timeout, polling: 250 },
  );
