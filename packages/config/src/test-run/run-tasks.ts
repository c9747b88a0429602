/** Runs tasks with Nx, and learns from its profile how each of them ended. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { stripVTControlCharacters } from "node:util";
import type { Part } from "./parts.ts";

export type Task = {
  readonly project: string;
  readonly target: string;
  readonly status: "passed" | "cached" | "failed";
};

export type TaskRun = {
  /** Whether every target has run and passed. */
  readonly ok: boolean;
  readonly tasks: readonly Task[];
  /** What the failed tasks printed, and what Nx said. */
  readonly lines: readonly string[];
};

export type Print = (text: string) => void;

type ProfileEvent = {
  readonly args: { readonly target?: Pick<Task, "project" | "target">; readonly status?: string };
};

const nx = createRequire(import.meta.url).resolve("nx/bin/nx.js");
const profile = "test-results/tasks.json";

export const argumentsFor = ({ projects, targets, isSerial }: Part): string[] => [
  "run-many",
  "-p",
  ...projects,
  "-t",
  ...targets,
  ...(isSerial ? ["--parallel=1"] : []),
];

/** Runs the tasks of a part in a workspace. It prints a line for each task that passes, and the output of each one that fails. */
export async function runTasks(workspace: string, part: Part, print: Print): Promise<TaskRun> {
  const file = join(workspace, profile);
  rmSync(file, { force: true });
  mkdirSync(dirname(file), { recursive: true });
  const child = spawn(process.execPath, [nx, ...argumentsFor(part), "--output-style=static-failures-only"], {
    cwd: workspace,
    env: { ...process.env, NX_PROFILE: profile },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const lines: string[] = [];
  const show = withoutBanners(print);
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on("line", (colored) => {
      const line = stripVTControlCharacters(colored);
      lines.push(line);
      show(line);
    });
  const [status] = await once(child, "close");
  const tasks = existsSync(file) ? tasksIn(JSON.parse(readFileSync(file, "utf8"))) : [];
  if (tasks.some((task) => task.status === "failed")) return { ok: false, tasks, lines };
  // A mistyped target is no error for Nx, but it tests nothing.
  const missing = part.targets.find((name) => !tasks.some(({ target }) => target === name));
  if (status !== 0) print(lines.join("\n"));
  else if (missing !== undefined) print(`No task "${missing}" has run. Correct the targets in parts.ts.`);
  return { ok: status === 0 && missing === undefined, tasks, lines };
}

/** Leaves out what Nx says before the first task and after the last one. */
function withoutBanners(print: Print): Print {
  let isAboutTasks = false;
  let gap = "";
  return (line) => {
    if (/^( NX {3}(Successfully ran|Running target)|Performance Profile)/.test(line)) isAboutTasks = false;
    else if (/^(::group::\S+ )?\S +nx run /.test(line)) isAboutTasks = true;
    if (!isAboutTasks) return;
    // An empty line is printed only with the next one, because Nx ends with several.
    if (line !== "") print(gap + line);
    gap = line === "" ? "\n" : "";
  };
}

/** A task whose dependency failed has not run, and is left out. */
const tasksIn = (events: readonly ProfileEvent[]): Task[] =>
  events.flatMap(({ args: { target, status = "skipped" } }) => {
    if (target === undefined || status === "skipped") return [];
    const ended = status.includes("cache") ? "cached" : status === "success" ? "passed" : "failed";
    return { project: target.project, target: target.target, status: ended };
  });
