/** Checks the solution of each lab, on its page and with the command. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { locateCommand, workspace } from "../checkout.ts";
import { inFreshCopy } from "../fresh-copy.ts";
import type { Part } from "../part.ts";
import { cpuMsOf } from "../preview/cpu-time.ts";
import { type Case, compareSites, type Figures } from "../waits/compare-sites.ts";
import { phone, undisturbed } from "../waits/devices.ts";
import { check, pasteSolution, solutionFile } from "../waits/lab-steps.ts";
import { caseOf, reachingMs } from "../waits/reader.ts";
import { node } from "../waits/sites.ts";
import { profile, rest, totalCpuMs } from "./profile.ts";

export const labs: Part = (context) => {
  const names = readdirSync(join(workspace, "content/labs"));
  return compareSites("figure in ms", [...names.map(checksInPage), ...names.map(checkByCommand)], context);
};

export const checksInPage = (lab: string): Case =>
  caseOf(`Checks in ${lab}`, undisturbed(phone), async (reader) => {
    const { page, site } = reader;
    const waitsMs = { first: NaN, all: NaN };
    const costs = await profile(page, {
      async opening() {
        await page.goto(`${site}labs/${lab}/`);
        await pasteSolution(reader, lab, "first");
        await rest(page, reachingMs);
      },
      first: async () => (waitsMs.first = await check(reader)),
      async editing() {
        await pasteSolution(reader, lab, "last");
        await rest(page, reachingMs);
      },
      all: async () => (waitsMs.all = await check(reader)),
      aftermath: () => rest(page),
    });
    await page.locator(".lc-lab-tools .lc-progress[data-done=true]").waitFor({ state: "attached" });
    return {
      "all stages, CPU": costs.all.cpuMs,
      "all stages, wait": waitsMs.all,
      "first Check, CPU": costs.first.cpuMs,
      "first Check, wait": waitsMs.first,
      "first Check, longest task": costs.first.longestTaskMs,
      "before the first Check, CPU": costs.opening.cpuMs,
      "before the first Check, longest task": costs.opening.longestTaskMs,
      "whole visit, CPU": totalCpuMs(costs),
    };
  });

const checkByCommand = (lab: string): Case => ({
  title: `lab check ${lab}`,
  // The command cannot be built in the cache, which is below a `node_modules`.
  measure: (_, { root }) => inFreshCopy(root, (copy) => timeCommand(copy, lab)),
});

async function timeCommand(root: string, lab: string): Promise<Figures> {
  const lightcone = (...args: string[]) => node([locateCommand(root), ...args], join(root, "content"));
  await lightcone("--version"); // a clone builds the command at its first use
  const cpuMsBefore = process.platform === "linux" ? cpuMsOf(process.pid) : null;
  const startMs = performance.now();
  await lightcone("lab", "check", lab, solutionFile(root, lab)); // rejects unless all stages pass
  const wait = performance.now() - startMs;
  return { ...(cpuMsBefore !== null && { CPU: cpuMsOf(process.pid) - cpuMsBefore }), wait };
}
