/** Times the same jobs in the working tree and in an earlier commit, each with its own course and its own sandbox. */
import { join } from "node:path";
import { type CourseReader, type Loaded, openCourse } from "@lightcone/mdx/load";
import { workspace } from "../checkout.ts";
import type { Context } from "../part.ts";
import { printTable } from "../table.ts";
import { openSandbox, type TimedSandbox } from "./open-sandbox.ts";
import type { Job } from "./requests.ts";

export type Side = { readonly name: string; readonly course: CourseReader; readonly sandbox: TimedSandbox };
export type Time = { readonly wallMs: number; readonly cpuMs: number };

/** The times of each side. A side without this job has none. */
export type Row = { readonly name: string; readonly times: readonly (Time | null)[] };

/** The first side is the working tree. */
export async function withSides({ earlier }: Context, use: (sides: readonly Side[]) => Promise<void>) {
  const sides: Side[] = [];
  try {
    for (const { name, root } of [{ name: "now", root: workspace }, ...(earlier ? [earlier] : [])])
      sides.push({ name, course: openCourse(join(root, "content")), sandbox: await openSandbox(root) });
    await use(sides);
  } finally {
    await Promise.all(sides.map(({ sandbox }) => sandbox.close()));
  }
}

export function valueOf<Value>(loaded: Loaded<Value>): Value {
  if (loaded.ok) return loaded.value;
  throw new Error(loaded.problems.map(({ file, line, message }) => `${file}:${line} ${message}`).join("\n"));
}

export async function timeJob(side: Side, job: Job, group?: readonly Job[]): Promise<Time> {
  const { result, ...time } = await side.sandbox.time(
    job.request,
    group?.map(({ request }) => request),
  );
  if (job.isRight(result)) return time;
  throw new Error(
    `${job.name} (${side.name}) has a wrong result. ${result.error?.message ?? "Run lightcone check."}`,
  );
}

/** The sides take turns, and each reports the round with its median wall time. */
export async function timeOnSides(
  name: string,
  sides: readonly Side[],
  jobsOf: (side: Side) => Promise<Job[]>,
  rounds: number,
): Promise<Row> {
  const jobs = (await Promise.all(sides.map(jobsOf))).map((all) => all.find((job) => job.name === name));
  const times = sides.map((): Time[] => []);
  for (let round = 0; round < rounds; round++)
    for (const [i, job] of jobs.entries()) if (job) times[i]!.push(await timeJob(sides[i]!, job));
  return { name, times: times.map((all) => all.sort((a, b) => a.wallMs - b.wallMs)[rounds >> 1] ?? null) };
}

export const sumOf = (times: readonly Time[]): Time => ({
  wallMs: times.reduce((sum, { wallMs }) => sum + wallMs, 0),
  cpuMs: times.reduce((sum, { cpuMs }) => sum + cpuMs, 0),
});

const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;

export const printRows = (title: string, sides: readonly Side[], rows: readonly Row[]): void =>
  printTable(
    [title, ...sides.flatMap(({ name }) => [`wait, ${name}`, `CPU, ${name}`])],
    rows.map(({ name, times }) => [
      name,
      ...times.flatMap((time) => (time ? [seconds(time.wallMs), seconds(time.cpuMs)] : ["-", "-"])),
    ]),
  );
