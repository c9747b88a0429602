import { textsOf } from "@lightcone/mdx";
import type { Part } from "../part.ts";
import { cellJobs, exerciseJobs, type Job } from "./requests.ts";
import {
  printRows,
  type Row,
  type Side,
  sumOf,
  type Time,
  timeJob,
  timeOnSides,
  valueOf,
  withSides,
} from "./sides.ts";

/**
 * Runs all cells and exercise checks with one worker for each lesson, because hundreds of new workers would take longer
 * than the cells. The ten slowest then run in new workers, as they do for a reader.
 */
export const cells: Part = (context) =>
  withSides(context, async (sides) => {
    const now = sides[0]!;
    const all: (Time & { readonly slug: string; readonly name: string })[] = [];
    for (const { slug } of textsOf(valueOf(await now.course.course()))) {
      const jobs = context.isSelected(slug) ? await jobsOf(now, slug) : [];
      for (const job of jobs) all.push({ slug, name: job.name, ...(await timeJob(now, job, jobs)) });
    }
    if (all.length === 0) return;
    const total = { name: `${all.length} cells and exercise checks`, times: [sumOf(all)] };
    printRows("one worker for each lesson", [now], [total]);
    const rows: Row[] = [];
    for (const { slug, name } of all.sort((a, b) => b.cpuMs - a.cpuMs).slice(0, 10))
      rows.push(await timeOnSides(name, sides, (side) => jobsOf(side, slug), context.rounds));
    printRows(
      "the slowest, in new workers",
      sides,
      rows.sort((a, b) => b.times[0]!.wallMs - a.times[0]!.wallMs),
    );
  });

async function jobsOf({ course }: Side, slug: string): Promise<Job[]> {
  const entry = textsOf(valueOf(await course.course())).find((text) => text.slug === slug);
  if (!entry) return [];
  const lesson = valueOf(await course.lesson(entry));
  return [...cellJobs(lesson), ...exerciseJobs(lesson)];
}
