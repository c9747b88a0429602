import { mkdtemp, rm } from "node:fs/promises";
import { availableParallelism, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { removeAfterExit } from "@lightcone/mdx/remove-after-exit";
import { merge, type Summary, summaryFromJson } from "@lightcone/simulation";
import { emptySummary } from "@lightcone/simulation/parts";
import { startPool } from "@lightcone/authoring/threads";
import type { SweepCommand } from "../commands/sweep.ts";
import { checked, failure, type LoadedSweep, loadSweep } from "./load-sweep.ts";
import { prepareOutput, prepareSummary, stemOf, summaryNameOf, writeAtomically } from "./output.ts";
import { partToJson } from "./part-file.ts";
import { report } from "./report.ts";
import { describeSeeds, type Seeds, seedsOfPart } from "./seeds.ts";
import { messageOf, SweepError } from "./sweep-error.ts";

type Print = (text: string) => void;

/** Runs a sweep or one of its parts, and returns the exit status. Throws a `SweepError` if there is no result. */
export async function runSweep(command: SweepCommand, cwd: string, print: Print): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), "lightcone-sweep-")).catch((error: unknown) => {
    throw new SweepError(`The sweep needs a temporary folder (${messageOf(error)}). Set TMPDIR to one.`);
  });
  removeAfterExit(folder);
  try {
    return await runLoaded(await loadSweep(command, cwd, folder), command, cwd, print);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function runLoaded(
  loaded: LoadedSweep,
  command: SweepCommand,
  cwd: string,
  print: Print,
): Promise<number> {
  const { identity: sweep } = loaded;
  const { part, out } = command;
  const workers = command.workers ?? availableParallelism();
  if (part === null) {
    const name = out ?? summaryNameOf(sweep);
    const path = resolve(cwd, name);
    await prepareSummary(path);
    return report({ sweep, summary: await withProgress(loaded, sweep, workers) }, { path, name, print });
  }
  const stem = stemOf(sweep);
  const name = join(out ?? `${stem}.parts`, `${stem}-${part.number}-of-${part.total}.json`);
  const path = resolve(cwd, name);
  await prepareOutput(path);
  const seeds = seedsOfPart(sweep, part);
  const summary = await withProgress(loaded, seeds, workers);
  await writeAtomically(path, partToJson({ sweep, part, summary }));
  print(`Part ${part.number}/${part.total} (${describeSeeds(seeds)}) is in ${name}.\n`);
  // A violated property is a result. With another status, a batch system would repeat the part.
  return 0;
}

/** Shows the number of finished seeds in a terminal, but not in the log of a batch job. */
async function withProgress(loaded: LoadedSweep, seeds: Seeds, workers: number): Promise<Summary> {
  const show = (text: string) => void (process.stderr.isTTY && process.stderr.write(`\r\x1b[K${text}`));
  try {
    return await runSeeds(loaded, seeds, workers, (done) => show(`${done} of ${seeds.count} seeds`));
  } finally {
    show("");
  }
}

/** Small batches keep all threads busy until the end, and an error can name a narrow range of seeds. */
const mostSeedsInBatch = 1_000;
const batchesForEachWorker = 8;

/** Runs seeds in threads. A thread takes a new batch only after its last one, so memory does not grow with the seeds. */
async function runSeeds(
  { url, identity: { module } }: LoadedSweep,
  { from, count }: Seeds,
  workers: number,
  onProgress: (done: number) => void,
): Promise<Summary> {
  const size = Math.min(mostSeedsInBatch, Math.ceil(count / (batchesForEachWorker * workers)));
  const pool = startPool(workers);
  let summary = emptySummary;
  let started = 0;
  const work = async () => {
    while (started < count) {
      const batch = { from: from + started, count: Math.min(size, count - started) };
      started += batch.count;
      const json = await pool.sweep({ module: url, name: "run", ...batch }).catch((error: unknown) => {
        throw failure(module, batch, error);
      });
      summary = merge(summary, checked(summaryFromJson(json), batch, module));
      onProgress(summary.runs);
    }
  };
  try {
    await Promise.all(Array.from({ length: Math.min(workers, count) }, work));
    return summary;
  } finally {
    started = count; // after an error, the other threads take no more batches
    await pool.end();
  }
}
