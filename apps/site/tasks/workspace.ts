/** Runs Nx and the `lightcone` command of this repository. */
import { spawn, type ChildProcess, type SpawnOptions } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { site } from "@lightcone/site-builder/folders";

export const root = join(site, "../..");

/** The folder of the course: `content`, or LIGHTCONE_COURSE, from the root of the repository or from `apps/site`. */
export function chosenCourse(): string {
  const given = process.env["LIGHTCONE_COURSE"] || "content";
  const found = [root, site]
    .map((from) => resolve(from, given))
    .find((folder) => existsSync(join(folder, "course.json")));
  if (found !== undefined) return found;
  console.error(
    `There is no course.json in ${resolve(root, given)}. Set LIGHTCONE_COURSE to the folder of a course.`,
  );
  process.exit(1);
}

/** Where `lightcone` finds the chosen course. It finds ours from the root, so paths in options and messages begin there. */
export const workingFolder = (): string => (process.env["LIGHTCONE_COURSE"] ? chosenCourse() : root);

export const startLightcone = (args: readonly string[], options: SpawnOptions): ChildProcess =>
  spawn(process.execPath, [join(root, "apps/cli/bin/lightcone.mjs"), ...args], {
    stdio: "inherit",
    ...options,
  });

/** Compiles all that the command needs for a site, if it has changed. A failure ends this process. */
export async function compilePlatform(): Promise<void> {
  console.log("Compiling the site. The first time, this takes a minute or two ...");
  if (!(await runQuietly("@lightcone/site:platform"))) process.exit(1);
}

/** Runs a target of Nx, and returns whether it succeeded. Its output appears only if it fails. */
export async function runQuietly(target: string): Promise<boolean> {
  const nx = createRequire(import.meta.url).resolve("nx/bin/nx.js");
  const child = spawn(process.execPath, [nx, "run", target, "--nx-bail"], {
    cwd: root,
    stdio: ["ignore", "pipe", "pipe"],
  });
  const output: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => output.push(chunk));
  const status = await statusOf(child);
  if (status !== 0 && !child.killed) process.stderr.write(Buffer.concat(output));
  return status === 0 && !child.killed;
}

/** Waits for a process, and passes on the signals that should end it. */
export async function statusOf(child: ChildProcess): Promise<number> {
  // After Ctrl+C the child has SIGINT already, and a second one would interrupt its cleanup.
  const end = () => child.kill("SIGTERM");
  process.on("SIGINT", end).on("SIGTERM", end);
  const [status] = (await once(child, "close")) as [number | null];
  process.off("SIGINT", end).off("SIGTERM", end);
  return status ?? 1;
}
