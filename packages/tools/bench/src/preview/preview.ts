/** Measures `lightcone dev` from a saved lesson to the changed page. */
import { existsSync } from "node:fs";
import { cp, rename } from "node:fs/promises";
import { createRequire } from "node:module";
import { join } from "node:path";
import { locateCommand, workspace } from "../checkout.ts";
import { inFreshCopy } from "../fresh-copy.ts";
import type { Checkout, Part } from "../part.ts";
import { median } from "../report.ts";
import { printTable } from "../table.ts";
import { node } from "../waits/sites.ts";
import { edits, measureSaves, type Cost } from "./saves.ts";

export const preview: Part = async ({ rounds, isSelected, earlier }) => {
  const chosen = edits.filter(({ title }) => isSelected(title));
  if (chosen.length === 0) return;
  if (process.platform !== "linux") throw new Error("This part reads CPU times that only Linux has.");
  console.log("Compiling the platform. Nx skips this if nothing has changed.\n");
  const nx = createRequire(join(workspace, "package.json")).resolve("nx/bin/nx.js");
  await node([nx, "run", "@lightcone/site:platform"], workspace);

  const now: Cost[] = [];
  const before: Cost[] = [];
  for (let round = 0; round < rounds; round++) {
    now.push(...(await measureSaves(locateCommand(workspace), chosen)));
    if (earlier === null) continue;
    before.push(...(await inPlatformOf(earlier, (copy) => measureSaves(locateCommand(copy), chosen))));
  }
  for (const { title } of chosen) {
    const own = mediansOf(now, title);
    const rowOf = (name: string, medians: readonly number[]) => [
      `  ${name}`,
      ...medians.map((ms) => (ms / 1000).toFixed(2)),
      ...medians.slice(1).map((ms, place) => (ms / own[place + 1]!).toFixed(2)),
    ];
    printTable(
      [`Saving ${title}`, "wait s", "CPU s", "until idle s", "CPU / now", "until idle / now"],
      [rowOf("now", own), ...(earlier ? [rowOf(earlier.name, mediansOf(before, title))] : [])],
    );
  }
};

function mediansOf(costs: readonly Cost[], title: string): number[] {
  const saves = costs.filter((cost) => cost.title === title);
  return (["waitMs", "cpuMs", "cpuMsUntilIdle"] as const).map((key) =>
    median(saves.map((cost) => cost[key])),
  );
}

/** The folders that the tasks `compile` and `cell-modules` write in `apps/site`. */
const compiled = [".next/standalone", "dist"];

const copyCompiled = (from: string, to: string) =>
  Promise.all(
    compiled.map((path) => cp(join(from, path), join(to, path), { recursive: true, verbatimSymlinks: true })),
  );

/** Uses a copy of an earlier commit in which the command works. Its platform is compiled once. */
function inPlatformOf<Result>({ name, root }: Checkout, use: (copy: string) => Promise<Result>) {
  const stored = `${root}-platform`;
  return inFreshCopy(root, async (copy) => {
    const site = join(copy, "apps/site");
    if (existsSync(stored)) await copyCompiled(stored, site);
    else {
      console.log(`Compiling the platform of ${name}. This takes a few minutes, once.\n`);
      for (const task of ["compile", "cell-modules"]) await node([`tasks/${task}.ts`], site);
      await copyCompiled(site, `${stored}.partial`);
      await rename(`${stored}.partial`, stored);
    }
    return use(copy);
  });
}
