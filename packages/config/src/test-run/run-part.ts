/** Runs one part, and collects its results from the reports of its tasks. */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { layers } from "../../layers.mjs";
import type { Part } from "./parts.ts";
import { readReport, type Report } from "./reports.ts";
import { argumentsFor, runTasks, type Print, type Task } from "./run-tasks.ts";

export type PartResult = Report & {
  readonly name: string;
  readonly seconds: number;
  /** Whether Nx took all results from its cache. */
  readonly isCached: boolean;
};

const folders = new Map(Object.entries(layers).map(([name, { folder }]) => [`@lightcone/${name}`, folder]));

export async function runPart(workspace: string, part: Part, print: Print): Promise<PartResult> {
  const { name, targets } = part;
  // A task that crashes writes no report, and an earlier one must not take its place. Nx restores those of cached tasks.
  for (const folder of [".", ...folders.values()])
    for (const target of targets) rmSync(reportFile(workspace, folder, target), { force: true });
  const begun = performance.now();
  const { ok, tasks, lines } = await runTasks(workspace, part, print);
  const seconds = (performance.now() - begun) / 1000;
  const reports = tasks.map((task) => reportOf(workspace, task, lines));
  const failed = reports.flatMap((report) => report.failed);
  return {
    name,
    seconds,
    isCached: ok && tasks.every(({ target, status }) => status === "cached" || !targets.includes(target)),
    passed: reports.reduce((sum, { passed }) => sum + passed, 0),
    failed: ok || failed.length > 0 ? failed : [`npx nx ${argumentsFor(part).join(" ")}`],
  };
}

const reportFile = (workspace: string, folder: string, target: string) =>
  join(workspace, folder, "test-results", `${target}.json`);

function reportOf(workspace: string, { project, target, status }: Task, lines: readonly string[]): Report {
  const folder = folders.get(project) ?? ".";
  const file = reportFile(workspace, folder, target);
  const { passed, failed } = existsSync(file)
    ? readReport(readFileSync(file, "utf8"), workspace, folder)
    : { passed: 0, failed: [] };
  if (status !== "failed") return { passed, failed: [] };
  const narrow = target === "lessons" || target === "again" ? failedLessons(lines) : failed;
  return { passed, failed: narrow.length > 0 ? narrow : [`npx nx run ${project}:${target}`] };
}

/** The commands for the lessons and the claims that `lightcone check` has marked as failed. */
const failedLessons = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => {
    const name = /^✗ (.+?) {2}\d/.exec(line)?.[1];
    if (name === undefined) return [];
    if (name === "claims") return "npx --no lightcone check --claims";
    const isLesson = /^[\w-]+$/.test(name) && name !== "modules";
    return `npx --no lightcone check ${isLesson ? `--lesson ${name}` : "--lessons"}`;
  });
