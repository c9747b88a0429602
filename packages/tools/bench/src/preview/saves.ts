/** Saves a copy of the lesson `cap` while `lightcone dev` runs and Chromium shows its page. */
import { execFile, spawn, type ChildProcessByStdio } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { promisify } from "node:util";
import type { Page } from "@playwright/test";
import { launchChromium } from "../chromium.ts";
import { plainEnvironment } from "../fresh-copy.ts";
import { cpuMsOf, cpuMsWhenIdle } from "./cpu-time.ts";

/** The page shows `word` in capitals once it has followed the edit. The code of a cell has it only in small letters. */
type Edit = { readonly title: string; readonly old: string; replacement(word: string): string };

export const edits: readonly Edit[] = [
  {
    title: "prose",
    old: "Each server has a copy",
    replacement: (word) => `${word.toUpperCase()}: Each server has a copy`,
  },
  {
    title: "a cell",
    // The caption of the step at which the scene opens.
    old: `"B can't reach A and answers from its own copy, so Bob gets Ann's old address."`,
    replacement: (word) => `"${word}".toUpperCase()`,
  },
];

export type Cost = {
  readonly title: string;
  readonly waitMs: number;
  readonly cpuMs: number;
  readonly cpuMsUntilIdle: number;
};

const savesOfEachEdit = 5;
const patienceMs = 180_000;

/** The cost of each save, with the command at this path. */
export async function measureSaves(command: string, chosen: readonly Edit[]): Promise<Cost[]> {
  const folder = await mkdtemp(join(tmpdir(), "lightcone-bench-"));
  const browser = await launchChromium();
  try {
    const cwd = await writeCourse(command, folder);
    const server = spawn(process.execPath, [command, "dev", "--port", "0"], {
      cwd,
      env: plainEnvironment(),
      stdio: ["ignore", "pipe", "inherit"],
    });
    const closed = once(server, "close");
    let printed = "";
    server.stdout.setEncoding("utf8").on("data", (text) => (printed += text));
    try {
      const address = new URL(await addressOf(server));
      const page = await browser.newPage();
      page.setDefaultTimeout(patienceMs);
      address.pathname = "/lessons/cap/";
      await page.goto(address.href);
      await page.locator("next-route-announcer").waitFor({ state: "attached" }); // React has started
      const costs: Cost[] = [];
      for (const edit of chosen) {
        costs.push(...(await repeat(edit, join(cwd, "lessons/cap/lesson.mdx"), page, server.pid!)));
        // The page follows a save even if the work after that fails.
        if (printed.lastIndexOf("✗") > printed.lastIndexOf("✓"))
          throw new Error(`\`dev\` reports a problem after saving ${edit.title}:\n${printed}`);
      }
      return costs;
    } finally {
      server.kill();
      await closed;
    }
  } finally {
    await browser.close();
    await rm(folder, { recursive: true, force: true });
  }
}

async function writeCourse(command: string, folder: string): Promise<string> {
  const run = (cwd: string, ...args: string[]) =>
    promisify(execFile)(process.execPath, [command, ...args], { cwd, env: plainEnvironment() });
  const course = join(folder, "preview");
  await run(folder, "new", "preview");
  await mkdir(join(course, "node_modules")); // the command keeps its results here
  await run(course, "copy", "cap");
  await run(course, "record");
  return course;
}

async function repeat(edit: Edit, file: string, page: Page, server: number): Promise<Cost[]> {
  const text = await readFile(file, "utf8");
  if (!text.includes(edit.old)) throw new Error(`The lesson cap no longer has the text ${edit.old}.`);
  const costs: Cost[] = [];
  let before = await cpuMsWhenIdle(server);
  for (let save = 1; save <= savesOfEachEdit; save++) {
    const word = `save ${save} of ${edit.title}`;
    const savedAt = performance.now();
    await writeFile(file, text.replace(edit.old, edit.replacement(word)));
    await page.waitForFunction(
      (shown) => document.querySelector("article")?.textContent?.includes(shown),
      word.toUpperCase(),
      { polling: 20 },
    );
    const waitMs = performance.now() - savedAt;
    const cpuMs = cpuMsOf(server) - before;
    const after = await cpuMsWhenIdle(server);
    costs.push({ title: edit.title, waitMs, cpuMs, cpuMsUntilIdle: after - before });
    before = after;
  }
  return costs;
}

const addressOf = (server: ChildProcessByStdio<null, Readable, null>) =>
  new Promise<string>((resolve, reject) => {
    let printed = "";
    server.once("close", () => reject(new Error(`\`dev\` has ended:\n${printed}`)));
    server.stdout.on("data", (text) => {
      const [address] = /http:\/\/localhost:\d+\/\S*(?=\s)/.exec((printed += text)) ?? [];
      if (address !== undefined) resolve(address);
    });
  });
