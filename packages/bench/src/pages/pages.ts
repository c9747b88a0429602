/** Measures the cost of a lesson's first load: its HTML, its long tasks and its downloads. */
import { launchChromium } from "../chromium.ts";
import type { Part } from "../part.ts";
import { median } from "../report.ts";
import { printTable } from "../table.ts";
import { desktop, type Device, inNewProfile, phone, type Tab } from "../waits/devices.ts";
import { sitesToCompare } from "../waits/sites.ts";
import { blockingTime } from "./blocking.ts";
import { downloads } from "./downloads.ts";
import { htmlSizes } from "./html.ts";

type Figures = Readonly<Record<string, number>>;

type Case = {
  readonly title: string;
  readonly device: Device;
  /** Sizes hardly vary, so only times are measured in every round. */
  readonly isTimed: boolean;
  measure(tab: Tab): Promise<Figures>;
};

/** The network is there to count the bytes. */
const countingDesktop: Device = { ...desktop, network: { roundTripMs: 10, kilobitsPerSecond: 100_000 } };

const allCases: readonly Case[] = [
  { title: "html of all lessons", device: desktop, isTimed: false, measure: htmlSizes },
  ...["system-models", "fallacies", "cap"].map((slug) => ({
    title: `blocking in ${slug}`,
    device: phone,
    isTimed: true,
    measure: (tab: Tab) => blockingTime(tab, `lessons/${slug}/`),
  })),
  ...["introduction", "cap", "raft"].map((slug) => ({
    title: `downloads of ${slug}`,
    device: countingDesktop,
    isTimed: false,
    measure: (tab: Tab) => downloads(tab, `lessons/${slug}/`),
  })),
];

export const pages: Part = async ({ rounds, isSelected, earlier, site }) => {
  const cases = allCases.filter(({ title }) => isSelected(title));
  if (cases.length === 0) return;
  const sides = await sitesToCompare(site, earlier);
  const browser = await launchChromium();
  const rows: (string | number)[][] = [];
  try {
    for (const { title, device, isTimed, measure } of cases) {
      const samples = sides.map((): Figures[] => []);
      for (let round = 0; round < (isTimed ? rounds : 1); round++)
        for (const [side, { name, place }] of sides.entries()) {
          const sample = await inNewProfile(browser, place, device, measure).catch((error: Error) => {
            throw new Error(`${title} (${name}): ${error.message}`);
          });
          samples[side]!.push(sample);
        }
      rows.push(...rowsOf(title, samples));
    }
  } finally {
    await browser.close();
    const head = sides.flatMap(({ name }) => [name, "range"]);
    printTable(["", "figure", ...head, ...(earlier ? [`${earlier.name} / now`] : [])], rows);
  }
};

/** The first samples belong to the working tree. */
function rowsOf(title: string, samples: readonly (readonly Figures[])[]) {
  return Object.keys(samples[0]![0]!).map((name) => {
    const values = samples.map((side) => side.map((sample) => sample[name]!));
    const [now, before] = values.map(median);
    const ratio = before === undefined ? [] : [now === 0 ? "-" : (before / now!).toFixed(2)];
    return [title, name, ...values.flatMap(summaryOf), ...ratio];
  });
}

const summaryOf = (values: readonly number[]) => [
  Math.round(median(values)),
  values.length === 1 ? "" : `${Math.min(...values).toFixed(0)}-${Math.max(...values).toFixed(0)}`,
];
