/** The things that a reader does in a first visit to a page, and the waits that they cause. */
import { median } from "../report.ts";
import type { Figures } from "./compare-sites.ts";
import type { stopwatch as Stopwatch } from "./in-page.ts";
import { check, pasteSolution } from "./lab-steps.ts";
import { nextVariant } from "./next-variant.ts";
import {
  attack,
  cellOf,
  editButtonOf,
  open,
  paste,
  press,
  reachingMs,
  read,
  type Reader,
  readingMs,
  sourceOf,
  type Visit,
  waitMs,
} from "./reader.ts";

declare const stopwatch: typeof Stopwatch;

const pauseMs = 300;
const laterMoves = 5;
const character = "~";

type RunEdit = {
  readonly slug: string;
  /** A part of the lesson's first cell, here and in the latest release. */
  readonly part: RegExp;
  readonly replacement: (move: number) => string;
};

export const runEdits: readonly RunEdit[] = [
  {
    slug: "introduction",
    part: /"tell the phone",\s*"copy to B"/,
    replacement: (n) => (n % 2 === 0 ? '"copy to B"' : '"tell the phone"'),
  },
  { slug: "system-models", part: /latencyMs: \d+/, replacement: (n) => `latencyMs: ${21 + n}` },
  { slug: "cap", part: /onWrite must/, replacement: (n) => `onWrite ${n} must` },
  { slug: "raft", part: /heartbeatMs: \d+/, replacement: (n) => `heartbeatMs: ${110 + n}` },
];

export const visits: Readonly<Record<string, Visit>> = {
  "Edit in safety-and-liveness": edit("lessons/safety-and-liveness/"),
  ...Object.fromEntries(runEdits.map((runEdit) => [`Run in ${runEdit.slug}`, run(runEdit)])),
  "lab raft": openLab("labs/raft/"),
  "Check in shop": firstCheck("shop"),
  "Attack in cap": firstAttack("lessons/cap/", "read-and-write"),
  "choice at home": choose("", ["the request is lost", "the answer is late"]),
  "slider in synchronous": slide("lessons/synchronous/", "Length of a round"),
  "slider in etcd": slide("lessons/etcd/", "Election timeout"),
  "slider in overload": slide("lessons/overload/", "Limit of the queue"),
  "scene in crash-stop": crash("lessons/crash-stop/"),
  "scene in raft": crash("lessons/raft/"),
  "drill in time-and-order": nextVariant("lessons/time-and-order/"),
};

function edit(path: string): Visit {
  return async (reader) => {
    const { page } = reader;
    await open(reader, path);
    const button = page.locator(".lc-cell button:text-is('Edit'):visible").first();
    await read(reader, button);
    await page.evaluate((typed) => stopwatch.expectTyped(typed, "action"), character);
    const startMs = performance.now();
    await press(reader, button);
    await page.waitForFunction(() => stopwatch.isInEditor());
    await page.keyboard.press(character);
    const typing = await waitMs(page);
    if (await page.evaluate(() => matchMedia("(pointer: coarse)").matches)) return { typing };
    await page.waitForFunction(() => stopwatch.isInMonaco());
    return { typing, Monaco: performance.now() - startMs };
  };
}

/** Replaces a part of the first cell before each run. The wait begins with the click on Run. */
function run({ slug, part, replacement }: RunEdit): Visit {
  return async (reader) => {
    const { page } = reader;
    await open(reader, `lessons/${slug}/`);
    const cell = page.locator(".lc-cell").first();
    const source = await sourceOf(cell);
    if (!part.test(source)) throw new Error(`The first cell does not contain ${part}.`);
    const codeButton = cell.locator("[data-do=code]");
    if ((await codeButton.count()) > 0) await codeButton.click();
    await editButtonOf(cell).click();
    await page.waitForTimeout(readingMs);
    return timeMoves(reader, async (move) => {
      await cell.getByRole("textbox").first().focus();
      // A figure would follow code that has run before without a click, so each version is new.
      await paste(reader, `${source.replace(part, replacement(move))} // ${move}`);
      const button = cell.locator(".lc-run");
      await button.scrollIntoViewIfNeeded();
      await page.waitForTimeout(reachingMs);
      await cell.evaluate((element) => stopwatch.expectRun(element));
      await press(reader, button);
    });
  };
}

function openLab(path: string): Visit {
  return async ({ page, site }) => {
    await page.goto(site + path, { waitUntil: "commit" });
    await page.waitForFunction(() => stopwatch.focusEditor());
    await page.evaluate((typed) => stopwatch.expectTyped(typed, "navigation"), character);
    await page.keyboard.press(character);
    return { typing: await waitMs(page) };
  };
}

function firstCheck(lab: string): Visit {
  return async (reader) => {
    await open(reader, `labs/${lab}/`);
    await pasteSolution(reader, lab, "first");
    await reader.page.waitForTimeout(reachingMs);
    return { verdict: await check(reader) };
  };
}

function firstAttack(path: string, id: string): Visit {
  return async (reader) => {
    await open(reader, path);
    const cell = reader.page.locator(`#cell-${id}`);
    await read(reader, editButtonOf(cell));
    const source = await sourceOf(cell);
    await press(reader, editButtonOf(cell));
    await paste(reader, `${source} // edited`);
    await cell.locator(".lc-attack").scrollIntoViewIfNeeded();
    await reader.page.waitForTimeout(reachingMs);
    return { attack: await attack(reader, cell) };
  };
}

function choose(path: string, options: readonly string[]): Visit {
  return async (reader) => {
    await open(reader, path);
    const choices = reader.page.locator(".lc-choice-buttons").first();
    await read(reader, choices);
    return timeMoves(reader, async (move) => {
      await cellOf(choices).evaluate((cell) => stopwatch.expectOutput(cell));
      await press(reader, choices.getByText(options[move % options.length]!));
    });
  };
}

/** A press on the slider's track, and then arrow keys. */
function slide(path: string, label: string): Visit {
  return async (reader) => {
    await open(reader, path);
    const slider = reader.page.locator(`.lc-input:has(label:text-is("${label}")) [type=range]`).first();
    await read(reader, slider);
    return timeMoves(reader, async (move) => {
      if (move > 0) await slider.focus();
      await cellOf(slider).evaluate((cell) => stopwatch.expectOutput(cell));
      await (move === 0 ? press(reader, slider, 0.25) : reader.page.keyboard.press("ArrowRight"));
    });
  };
}

/** Crashes a node in the first scene. The wait begins with the choice in the node's menu. */
function crash(path: string): Visit {
  return async (reader) => {
    await open(reader, path);
    const scene = reader.page.locator(".lc-cell .lc-scene:visible").first();
    if ((await scene.count()) === 0) throw new Error("The lesson has no scene.");
    await read(reader, scene);
    const nodes = scene.locator("[data-kind=node]:not([aria-label*=down])");
    return timeMoves(reader, async (move) => {
      if (move > 0) await scene.locator("[data-do=reset]").click();
      await nodes.first().click();
      const item = scene.locator("[role=menuitem]", { hasText: /^Crash/ }).first();
      await item.scrollIntoViewIfNeeded();
      await scene.evaluate((element) => stopwatch.expectChangedRun(element));
      await press(reader, item);
    });
  };
}

async function timeMoves({ page }: Reader, perform: (move: number) => Promise<void>): Promise<Figures> {
  const times: number[] = [];
  for (let move = 0; move <= laterMoves; move++) {
    if (move > 0) await page.waitForTimeout(pauseMs);
    await perform(move);
    times.push(await waitMs(page));
  }
  return { "first move": times[0]!, "later moves": median(times.slice(1)) };
}
