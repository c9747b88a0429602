/** Measures the heaviest work that a reader causes. Each visit also reports the phases into which that work could move. */
import type { Part } from "../part.ts";
import { compareSites, type Figures } from "../waits/compare-sites.ts";
import { desktop, phone, undisturbed } from "../waits/devices.ts";
import type { stopwatch as Stopwatch } from "../waits/in-page.ts";
import {
  attack,
  caseOf,
  editButtonOf,
  open,
  paste,
  press,
  reachingMs,
  read,
  type Reader,
  readingMs,
  sourceOf,
  waitMs,
} from "../waits/reader.ts";
import { checksInPage } from "./labs.ts";
import { profile, rest, totalCpuMs } from "./profile.ts";
import { printSlowestVerdicts, verdicts } from "./verdicts.ts";

declare const stopwatch: typeof Stopwatch;

const keyMs = 150;
const screenMs = 100;

const cases = [
  checksInPage("shop"),
  ...["fallacies", "cap"].map((slug) =>
    caseOf(`first touch in ${slug}`, undisturbed(phone), (reader) => firstTouch(reader, slug)),
  ),
  caseOf("typing in cap", undisturbed(desktop), typing),
  caseOf("first attack in cap", undisturbed(phone), firstAttack),
  ...verdicts,
];

export const stalls: Part = (context) => compareSites("figure in ms", cases, context, printSlowestVerdicts);

async function firstTouch(reader: Reader, slug: string): Promise<Figures> {
  const { page } = reader;
  const { load, touch, scrolling } = await profile(page, {
    async load() {
      await open(reader, `lessons/${slug}/`);
      await rest(page, readingMs);
    },
    async touch() {
      await reader.press(1, 300);
      await rest(page, reachingMs);
    },
    async scrolling() {
      const screens = await page.evaluate(() => document.body.scrollHeight / innerHeight);
      for (let screen = 1; screen < screens; screen++) {
        await page.evaluate(() => scrollBy({ top: innerHeight, behavior: "instant" }));
        await page.waitForTimeout(screenMs);
      }
      await rest(page);
    },
  });
  // The last scene must go live, at the latest when the reader looks at it.
  const scene = page.locator(".lc-cell .lc-scene:visible").last();
  await scene.scrollIntoViewIfNeeded();
  await scene.locator(".lc-scene-player:not(.lc-scene-still *)").waitFor();
  return {
    "touch, page's thread": touch.threadMs,
    "touch, longest task": touch.longestTaskMs,
    "load, page's thread": load.threadMs,
    "scrolling to the end, page's thread": scrolling.threadMs,
    "scrolling to the end, longest task": scrolling.longestTaskMs,
  };
}

async function typing(reader: Reader): Promise<Figures> {
  const { page } = reader;
  const cell = page.locator("#cell-read-and-write");
  const lines = ["// typed at once, without a pause", "// and later"] as const;
  const costs = await profile(page, {
    load: () => open(reader, "lessons/cap/"),
    async reading() {
      await read(reader, editButtonOf(cell));
      await rest(page);
    },
    async opening() {
      await press(reader, editButtonOf(cell));
      await page.waitForFunction(() => stopwatch.isInEditor());
    },
    typing: () => page.keyboard.type(`${lines[0]}\n`, { delay: keyMs }),
    pause: () => page.waitForFunction(() => stopwatch.isInMonaco(), null, { polling: 50 }),
    inMonaco: () => page.keyboard.type(`${lines[1]}\n`, { delay: keyMs }),
  });
  for (const hasText of lines) await cell.locator(".monaco-editor .view-line", { hasText }).waitFor();
  const untilMonaco = [costs.opening, costs.typing, costs.pause];
  return {
    "typing at once, longest task": costs.typing.longestTaskMs,
    "before Edit, longest task": costs.reading.longestTaskMs,
    "until Monaco is ready, longest task": Math.max(...untilMonaco.map((cost) => cost.longestTaskMs)),
    "until Monaco is ready, page's thread": untilMonaco.reduce((sum, cost) => sum + cost.threadMs, 0),
    "from the last key to Monaco, wait": costs.pause.wallMs,
    "typing in Monaco, longest task": costs.inMonaco.longestTaskMs,
  };
}

/** The reader edits and runs the cell, edits it again, and lets the opponent attack it. */
async function firstAttack(reader: Reader): Promise<Figures> {
  const { page } = reader;
  const cell = page.locator("#cell-read-and-write");
  let attackMs = NaN;
  const costs = await profile(page, {
    async editing() {
      await open(reader, "lessons/cap/");
      await read(reader, editButtonOf(cell));
      const source = await sourceOf(cell);
      await press(reader, editButtonOf(cell));
      await paste(reader, `${source} // 1`);
      await rest(page, reachingMs);
      await cell.evaluate((element) => stopwatch.expectRun(element));
      await cell.locator(".lc-run").tap();
      await waitMs(page);
      await page.waitForTimeout(readingMs); // the page is still scrolling to the result
      await page.waitForFunction(() => stopwatch.focusEditor());
      await paste(reader, `${source} // 2`);
      await cell.locator(".lc-attack").scrollIntoViewIfNeeded();
      await rest(page, reachingMs);
    },
    attack: async () => (attackMs = await attack(reader, cell)),
  });
  return {
    "attack, page's thread and workers": costs.attack.threadMs + costs.attack.workersMs,
    "attack, CPU": costs.attack.cpuMs,
    "attack, wait": attackMs,
    "whole visit, CPU": totalCpuMs(costs),
  };
}
