import { mean, quantile, type Summary, summaryToJson, type Tally } from "@lightcone/simulation";
import {
  describeCoverage,
  factGapsIn,
  gapsIn,
  gapsOfSweep,
  noExceptions,
  undecidedIn,
} from "@lightcone/simulation/parts";
import { writeAtomically } from "./output.ts";
import type { Identity } from "./part-file.ts";
import { describeSeeds } from "./seeds.ts";

type Result = { readonly sweep: Identity; readonly summary: Summary };
type Output = { readonly path: string; readonly name: string; readonly print: (text: string) => void };

/** Saves and prints the result of a whole sweep. Returns the exit status: 1 if a run violated a property, and 2 if it is untested. */
export async function report({ sweep, summary }: Result, { path, name, print }: Output): Promise<number> {
  await writeAtomically(path, summaryToJson(summary));
  const gaps = gapsOfSweep(summary);
  if (isEmpty(summary))
    gaps.push("The sweep checks and measures nothing: give it a property, holds or measure.");
  const isViolated = Object.values(summary.failed).some(({ hits }) => hits > 0);
  const isUntested = !isViolated && (gaps.length > 0 || hasUnreached(summary));
  const lines = [
    `${sweep.module}, ${describeSeeds(sweep)}`,
    ...Object.entries(summary.failed).map(([property, tally]) => describeProperty(property, tally, summary)),
    ...Object.entries(summary.reached).map(([property, tally]) =>
      tally.hits === 0 ? `? ${property}: never reached` : `✓ ${property}: reached ${describe(tally)}`,
    ),
    ...gaps.map((gap) => `? ${gap}`),
    ...describeEventLimit(summary),
    ...(summary.coverage ? [`  ${describeCoverage(summary.coverage)}`] : []),
    ...Object.entries(summary.measures).map(([measure, samples]) =>
      samples.count === 0
        ? `  ${measure}: no samples`
        : `  ${measure}: min ${samples.min}, median ${quantile(samples, 0.5)}, mean ${mean(samples)?.toFixed(2)}, 99th percentile ${quantile(samples, 0.99)}, max ${samples.max}`,
    ),
    ...(isUntested ? ['The sweep is untested: the lines with "?" say what is missing.'] : []),
    `The summary is in ${name}.`,
  ];
  print(`${lines.join("\n")}\n`);
  return isViolated ? 1 : isUntested ? 2 : 0;
}

const isEmpty = ({ failed, reached, measures }: Summary): boolean =>
  Object.keys({ ...failed, ...reached, ...measures }).every((name) => name === noExceptions);

const hasUnreached = ({ reached }: Summary): boolean => Object.values(reached).some(({ hits }) => hits === 0);

function describeProperty(property: string, tally: Tally, summary: Summary): string {
  const { coverage, counts } = summary;
  if (tally.hits > 0) return `✗ ${property}: violated ${describe(tally)}`;
  if (undecidedIn(coverage).includes(property)) return `? ${property}: never decided`;
  // A fault that never struck, or an operation that never succeeded, may be what the property is about.
  const gaps = [...gapsIn(coverage && { ...coverage, decided: {} }), ...factGapsIn(coverage?.services)];
  if (gaps.length > 0 || counts["cutOff"] || hasUnreached(summary))
    return `? ${property}: never violated, but untested`;
  const decided =
    coverage && Object.hasOwn(coverage.decided, property) ? coverage.decided[property]! : tally.runs;
  return `✓ ${property}: never violated${decided < tally.runs ? `, but decided in only ${decided} of ${tally.runs} runs` : ""}`;
}

const describeEventLimit = ({ runs, counts: { atEventLimit, cutOff } }: Summary): string[] =>
  atEventLimit && !cutOff
    ? [
        `  ${atEventLimit} of ${runs} runs ended at the event limit: raise until.events for longer runs, or look for messages that trigger each other without end`,
      ]
    : [];

const describe = ({ hits, runs, firstSeed }: Tally): string =>
  `in ${hits} of ${runs} runs, first with seed ${firstSeed}`;
