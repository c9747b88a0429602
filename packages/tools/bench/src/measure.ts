/** Runs in the process that is measured. */
import type { Contestant, Cost, Work, Workload } from "./workload.ts";

export type Sample = Cost & { readonly work: Work };
export type Listing = readonly (readonly [title: string, contestants: readonly string[]])[];

/** Measures one contestant of one case. Without arguments, it lists them all. */
export const answer = (workload: Workload, [title, name]: readonly string[]): Sample | Listing =>
  title === undefined || name === undefined
    ? Object.entries(workload).map(([title, contestants]) => [title, Object.keys(contestants)])
    : measure(workload[title]![name]!);

function measure(prepare: Contestant): Sample {
  const run = prepare();
  let reported: Cost | undefined;
  const before = process.cpuUsage();
  const work = run((cost) => (reported = cost));
  const { user, system } = process.cpuUsage(before);
  const own = { cpuSeconds: (user + system) / 1e6, megabytes: process.resourceUsage().maxRSS / 1024 };
  return { work, ...(reported ?? own) };
}
