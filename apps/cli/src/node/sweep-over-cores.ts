import { availableParallelism } from "node:os";
import { merge, type Summary, summaryFromJson } from "@lightcone/simulation";
import { checkedOptions, emptySummary, requireNumber } from "@lightcone/simulation/parts";
import { startPool } from "@lightcone/authoring/threads";
import { moduleForThreads } from "./module-for-threads.ts";

/** A sweep that a module exports as a function from a range of seeds to a summary. */
export type SweepExport = {
  /** The address of the module, from `import.meta.resolve` or `new URL(..., import.meta.url).href`. */
  readonly module: string;
  readonly name: string;
};

export type OverCores = {
  /** The number of threads; by default, the number of cores. */
  readonly workers?: number;
  /** The number of seeds in each task of a thread; by default, each thread gets about eight tasks. */
  readonly seedsAtATime?: number;
  /** Called with the number of finished seeds and their summary. */
  readonly onProgress?: (done: number, summary: Summary) => void;
};

const setsForEach = 8;

/**
 * Sweeps a range of seeds on all cores. A protocol consists of functions, which cannot be sent to another thread, so each thread
 * imports the module itself. The summary does not depend on the number of threads.
 * @throws the errors of the module, or a `TypeError` if it has no such function.
 */
export async function sweepOverCores(
  exported: SweepExport,
  range: { readonly from: number; readonly count: number },
  options: OverCores = {},
): Promise<Summary> {
  const caller = "sweepOverCores";
  const { module: url, name } = checkedOptions(caller, exported, { module: "any", name: "text" }, [
    "module",
    "name",
  ]);
  const { from, count } = checkedOptions(caller, range, { from: "number", count: "number" }, [
    "from",
    "count",
  ]);
  const chosen = checkedOptions(caller, options, {
    workers: "number",
    seedsAtATime: "number",
    onProgress: "function",
  });
  const { workers = availableParallelism(), onProgress } = chosen;
  const { seedsAtATime = Math.max(1, Math.ceil(count / (setsForEach * workers))) } = chosen;
  requireNumber(count, "sweepOverCores({ count })", 0);
  requireNumber(workers, "sweepOverCores({ workers })", 1);
  requireNumber(seedsAtATime, "sweepOverCores({ seedsAtATime })", 1);
  const module = await moduleForThreads(url);
  const pool = startPool(workers);
  let summary = emptySummary;
  try {
    const sets = Array.from({ length: Math.ceil(count / seedsAtATime) }, (_, i) => i * seedsAtATime);
    await Promise.all(
      sets.map(async (first) => {
        const seeds = { from: from + first, count: Math.min(seedsAtATime, count - first) };
        const part = summaryFromJson(await pool.sweep({ module, name, ...seeds }));
        summary = merge(summary, part);
        onProgress?.(summary.runs, summary);
      }),
    );
    return summary;
  } finally {
    await pool.end();
  }
}
