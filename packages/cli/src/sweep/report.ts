import { mean, quantile, type Summary, summaryToJson, type Tally } from "@lightcone/simulation";
import { writeAtomically } from "./output.ts";
import type { Identity } from "./part-file.ts";
import { describeSeeds } from "./seeds.ts";

type Result = { readonly sweep: Identity; readonly summary: Summary };
type Output = { readonly path: string; readonly name: string; readonly print: (text: string) => void };

/** Saves and prints the result of a whole sweep. Returns the exit status, which is 1 if a run violated a property. */
export async function report({ sweep, summary }: Result, { path, name, print }: Output): Promise<number> {
  await writeAtomically(path, summaryToJson(summary));
  const lines = [
    `${sweep.module}, ${describeSeeds(sweep)}`,
    ...Object.entries(summary.failed).map(([property, tally]) =>
      tally.hits === 0 ? `✓ ${property}: never violated` : `✗ ${property}: violated ${describe(tally)}`,
    ),
    ...Object.entries(summary.reached).map(([property, tally]) =>
      tally.hits === 0 ? `? ${property}: never reached` : `✓ ${property}: reached ${describe(tally)}`,
    ),
    ...describeEventLimit(summary),
    ...Object.entries(summary.measures).map(([measure, samples]) =>
      samples.count === 0
        ? `  ${measure}: no samples`
        : `  ${measure}: min ${samples.min}, median ${quantile(samples, 0.5)}, mean ${mean(samples)?.toFixed(2)}, 99th percentile ${quantile(samples, 0.99)}, max ${samples.max}`,
    ),
    `The summary is in ${name}.`,
  ];
  print(`${lines.join("\n")}\n`);
  return Object.values(summary.failed).some(({ hits }) => hits > 0) ? 1 : 0;
}

const describeEventLimit = ({ runs, counts: { atEventLimit } }: Summary): string[] =>
  atEventLimit
    ? [`? ${atEventLimit} of ${runs} runs ended at the event limit: raise until.events for longer runs`]
    : [];

const describe = ({ hits, runs, firstSeed }: Tally): string =>
  `in ${hits} of ${runs} runs, first with seed ${firstSeed}`;
