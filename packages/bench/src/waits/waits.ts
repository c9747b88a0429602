/** Times what a reader sees on the built site, from a key or a click to the painted result. */
import type { Browser } from "@playwright/test";
import { build } from "esbuild";
import { launchChromium } from "../chromium.ts";
import type { Part } from "../part.ts";
import { median } from "../report.ts";
import { printTable } from "../table.ts";
import { desktop, type Device, inNewProfile, phone } from "./devices.ts";
import { sitesToCompare } from "./sites.ts";
import { type Visit, visits, type Waits } from "./visits.ts";

export const waits: Part = async ({ rounds, isSelected, earlier, site }) => {
  const cases = Object.entries({ desktop, phone })
    .flatMap(([name, device]) =>
      Object.entries(visits).map(([title, visit]) => ({ title: `${name}: ${title}`, device, visit })),
    )
    .filter(({ title }) => isSelected(title));
  if (cases.length === 0) return;
  const sides = await sitesToCompare(site, earlier);

  const browser = await launchChromium();
  const rows: string[][] = [];
  const failures: string[] = [];
  for (const { title, device, visit } of cases) {
    const samples = sides.map((): Waits[] => []);
    const finished = new Set<number>();
    for (let round = 0; round < rounds; round++)
      for (const [side, { name, place }] of sides.entries()) {
        if (finished.has(side)) continue;
        const sample = await visitSite(browser, place, device, visit).catch((error: Error) => {
          console.error(`${title} (${name}): ${error.message}\n`);
          if (side === 0) failures.push(title); // nobody can repair an earlier commit
          return {};
        });
        for (const [wait, ms] of Object.entries<number>(sample))
          console.error(`${title} (${name}), ${wait}: ${ms.toFixed(0)} ms`);
        samples[side]!.push(sample);
        if (Object.keys(sample).length === 0) finished.add(side);
      }
    rows.push(...rowsOf(title, samples));
  }
  await browser.close();
  const head = sides.flatMap(({ name }) => [`ms, ${name}`, "range"]);
  printTable(["", "wait", ...head, ...(earlier ? ["time / now"] : [])], rows);
  if (failures.length > 0) throw new Error(`These visits failed: ${failures.join("; ")}.`);
};

const visitSite = (browser: Browser, place: string, device: Device, visit: Visit): Promise<Waits> =>
  inNewProfile(browser, place, device, async ({ page, site }) => {
    await page.context().addInitScript(await stopwatchScript());
    return visit({
      page,
      site,
      press: (x, y) => (device.screen.hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y)),
    });
  });

async function stopwatchScript(): Promise<string> {
  const contents = `import { stopwatch } from "./in-page.ts"; globalThis.stopwatch = stopwatch;`;
  const stdin = { contents, resolveDir: import.meta.dirname };
  return (await build({ stdin, bundle: true, write: false })).outputFiles[0]!.text;
}

/** The first samples belong to the working tree. */
function rowsOf(title: string, samples: readonly (readonly Waits[])[]): string[][] {
  const names = new Set(samples.flat().flatMap((sample) => Object.keys(sample)));
  return [...names].map((name) => {
    const times = samples.map((side) => side.flatMap((sample) => sample[name] ?? []));
    const [now, before] = times.map(median);
    const ratio =
      before === undefined ? [] : [Number.isNaN(before / now!) ? "-" : (before / now!).toFixed(2)];
    return [title, name, ...times.flatMap(summaryOf), ...ratio];
  });
}

const summaryOf = (times: readonly number[]) =>
  times.length === 0
    ? ["-", "-"]
    : [median(times).toFixed(0), `${Math.min(...times).toFixed(0)}-${Math.max(...times).toFixed(0)}`];
