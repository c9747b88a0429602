/** Runs in the process that is measured. */
import type { Contestant, Cost, Work, Workload } from "./workload.ts";

export type Sample = Cost & { readonly work: Work };
export type Listing = readonly (readonly [title: string, contestants: readonly string[]])[];

/** Measures one contestant of one case. Without arguments, it lists them all. */
export const answer = async (
  workload: Workload,
  [title, name]: readonly string[],
): Promise<Sample | Listing> =>
  title === undefined || name === undefined
    ? Object.entries(workload).map(([title, contestants]) => [title, Object.keys(contestants)])
    : measure(workload[title]![name]!);

async function measure(prepare: Contestant): Promise<Sample> {
  const run = await prepare();
  let reported: Cost | undefined;
  const before = process.cpuUsage();
  const work = await run((cost) => (reported = cost));
  const { user, system } = process.cpuUsage(before);
  const own = { cpuSeconds: (user + system) / 1e6, megabytes: process.resourceUsage().maxRSS / 1024 };
  return { work, ...(reported ?? own) };
}
