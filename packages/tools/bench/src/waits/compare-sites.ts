/** Takes the same figures from the working tree and from an earlier commit, in turns, and prints them side by side. */
import type { Browser } from "@playwright/test";
import { launchChromium } from "../chromium.ts";
import type { Context } from "../part.ts";
import { median } from "../report.ts";
import { printTable } from "../table.ts";
import { type Site, sitesToCompare } from "./sites.ts";

export type Figures = Readonly<Record<string, number>>;

export type Case = {
  readonly title: string;
  /** Sizes hardly vary, so they are measured once. */
  readonly isSize?: boolean;
  measure(browser: Browser, site: Site): Promise<Figures>;
};

/** The medians of the figures, by the name of the site and the title of the case. */
export type Medians = ReadonlyMap<string, ReadonlyMap<string, Figures>>;

/** `heading` is that of the column with the names of the figures. `summarize` prints more below the table. */
export async function compareSites(
  heading: string,
  all: readonly Case[],
  context: Context,
  summarize?: (medians: Medians) => void,
): Promise<void> {
  const { rounds, isSelected, earlier } = context;
  const cases = all.filter(({ title }) => isSelected(title));
  if (cases.length === 0) return;
  const sites = await sitesToCompare(context.site, earlier);

  const browser = await launchChromium();
  const rows: (string | number)[][] = [];
  const failures: string[] = [];
  const medians = new Map(sites.map(({ name }) => [name, new Map<string, Figures>()]));
  for (const { title, isSize, measure } of cases) {
    const samples = sites.map((): Figures[] => []);
    const failed = new Set<Site>();
    for (let round = 0; round < (isSize ? 1 : rounds); round++)
      for (const [side, site] of sites.entries()) {
        if (failed.has(site)) continue;
        try {
          const sample = await measure(browser, site);
          samples[side]!.push(sample);
          const figures = Object.entries(sample).map(([name, value]) => `${name} ${value.toFixed(0)}`);
          console.error(`${title} (${site.name}): ${figures.join("; ")}`);
        } catch (error) {
          console.error(`${title} (${site.name}) failed. ${(error as Error).message}\n`);
          failed.add(site);
        }
      }
    if (failed.has(sites[0]!)) failures.push(title); // nobody can repair an earlier commit
    rows.push(...rowsOf(title, samples));
    for (const [side, { name }] of sites.entries()) medians.get(name)!.set(title, mediansOf(samples[side]!));
  }
  await browser.close();
  const head = sites.flatMap(({ name }) => [name, "range"]);
  printTable(["", heading, ...head, ...(earlier ? [`${earlier.name} / now`] : [])], rows);
  summarize?.(medians);
  if (failures.length > 0) throw new Error(`These cases failed: ${failures.join("; ")}.`);
}

const valuesOf = (name: string, samples: readonly Figures[]) =>
  samples.flatMap((sample) => sample[name] ?? []);

const mediansOf = (samples: readonly Figures[]): Figures =>
  Object.fromEntries(Object.keys(samples[0] ?? {}).map((name) => [name, median(valuesOf(name, samples))]));

/** The first samples belong to the working tree. */
function rowsOf(title: string, samples: readonly (readonly Figures[])[]) {
  const names = new Set(samples.flat().flatMap((sample) => Object.keys(sample)));
  return [...names].map((name) => {
    const values = samples.map((side) => valuesOf(name, side));
    const [now, ...others] = values.map(median);
    const ratios = others.map((other) => (Number.isFinite(other / now!) ? (other / now!).toFixed(2) : "-"));
    return [title, name, ...values.flatMap(summaryOf), ...ratios];
  });
}

const summaryOf = (values: readonly number[]) => [
  values.length > 0 ? Math.round(median(values)) : "-",
  values.length > 1 ? `${Math.min(...values).toFixed(0)}-${Math.max(...values).toFixed(0)}` : "",
];
