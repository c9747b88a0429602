import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import type { BuildFailure } from "esbuild";
import { bundle } from "./bundle.ts";
import { cacheOf, workspace } from "./checkout.ts";
import type { Listing, Sample } from "./measure.ts";
import type { Checkout, Context } from "./part.ts";
import { type Comparison, printComparison, requireSameWork } from "./report.ts";

/** A side is not measured again once it has taken longer. */
const longSeconds = 5;

type Side = { readonly name: string; readonly program: string; readonly contestant: string };

/**
 * Measures and prints the selected cases of a workload, whose path starts in this folder. The sides take turns, so that a
 * machine that gets busier affects all of them. Rejects if they do different work.
 */
export async function compare(
  workload: string,
  { rounds, isSelected, earlier }: Context,
): Promise<Comparison[]> {
  mkdirSync(cacheOf(workspace), { recursive: true });
  const folder = mkdtempSync(join(cacheOf(workspace), "run-"));
  try {
    const program = join(folder, "now.mjs");
    await bundle(workload, workspace, program);
    const cases = run<Listing>(program, [], `Loading ${workload}`).filter(([title]) => isSelected(title));
    const before = earlier && cases.length > 0 ? await earlierSide(workload, earlier, folder) : [];
    const comparisons = cases.map(([title, contestants]) => {
      const rivals = contestants
        .filter((name) => name !== "lightcone")
        .map((name) => ({ name, program, contestant: name }));
      const comparison = takeTurns(
        title,
        [{ name: "now", program, contestant: "lightcone" }, ...before, ...rivals],
        rounds,
      );
      printComparison(comparison);
      return comparison;
    });
    requireSameWork(comparisons);
    return comparisons;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** The result is empty if the commit lacks something that the workload imports. */
async function earlierSide(workload: string, { name, root }: Checkout, folder: string): Promise<Side[]> {
  const program = join(folder, "earlier.mjs");
  try {
    await bundle(workload, root, program);
    return [{ name, program, contestant: "lightcone" }];
  } catch (error) {
    const reason = (error as Partial<BuildFailure>).errors?.[0]?.text;
    if (reason === undefined) throw error;
    console.log(`${name} is left out, because it cannot run this part: ${reason}\n`);
    return [];
  }
}

function takeTurns(title: string, sides: readonly Side[], rounds: number): Comparison {
  const results = sides.map((side) => ({ ...side, samples: [] as Sample[] }));
  for (let round = 0; round < rounds; round++)
    for (const { name, program, contestant, samples } of round % 2 === 0 ? results : results.toReversed())
      if (samples.every(({ cpuSeconds }) => cpuSeconds <= longSeconds))
        samples.push(run(program, [title, contestant], `"${title}" (${name})`));
  return { title, results };
}

/** The program may write files into its working directory, which lasts as long as the comparison. */
function run<Answer>(program: string, args: readonly string[], what: string): Answer {
  const { status, signal, stdout, stderr, error } = spawnSync(
    process.execPath,
    ["--max-old-space-size=4096", program, ...args],
    { cwd: dirname(program), encoding: "utf8" },
  );
  if (status !== 0)
    throw new Error(`${what} failed with ${signal ?? `status ${status}`}:\n${error?.message ?? stderr}`);
  return JSON.parse(stdout.trimEnd().split("\n").at(-1)!) as Answer;
}
