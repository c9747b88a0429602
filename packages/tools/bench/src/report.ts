import { isDeepStrictEqual } from "node:util";
import type { Sample } from "./measure.ts";
import { printTable } from "./table.ts";
import type { Work } from "./workload.ts";

type Result = { readonly name: string; readonly samples: readonly Sample[] };

/** The first result belongs to the working tree. */
export type Comparison = { readonly title: string; readonly results: readonly Result[] };

export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[sorted.length >> 1]! + sorted[(sorted.length - 1) >> 1]!) / 2;
}

const workOf = ({ samples }: Result) => samples[0]!.work;
const secondsOf = ({ samples }: Result) => samples.map(({ cpuSeconds }) => cpuSeconds);
const rateOf = (result: Result) => Number(Object.values(workOf(result))[0]) / median(secondsOf(result));
const differing = ({ samples }: Result, now: Result) =>
  samples.find(({ work }) => !isDeepStrictEqual(work, workOf(now)));

const describe = (work: Work) =>
  Object.entries(work)
    .map(([name, value]) =>
      typeof value === "number" ? `${value.toLocaleString("en")} ${name}` : `${name}: ${value}`,
    )
    .join(", ");

export function printComparison({ title, results }: Comparison): void {
  const now = results[0]!;
  console.log(`${title} (${describe(workOf(now))})`);
  printTable(
    ["", "CPU s", "min", "max", "rounds", `${Object.keys(workOf(now))[0]}/s`, "MB", "time / now"],
    results.map((result) => {
      const seconds = secondsOf(result);
      return [
        `  ${result.name}`,
        ...[median(seconds), Math.min(...seconds), Math.max(...seconds)].map((value) => value.toFixed(2)),
        seconds.length,
        Number(rateOf(result).toPrecision(3)),
        Math.round(median(result.samples.map(({ megabytes }) => megabytes))),
        differing(result, now) ? "different work" : (median(seconds) / median(secondsOf(now))).toFixed(2),
      ];
    }),
  );
}

export function requireSameWork(comparisons: readonly Comparison[]): void {
  const differences = comparisons.flatMap(({ title, results }) =>
    results.flatMap((result) => {
      const other = differing(result, results[0]!);
      return other
        ? [`${title}\n  now: ${describe(workOf(results[0]!))}\n  ${result.name}: ${describe(other.work)}`]
        : [];
    }),
  );
  if (differences.length > 0)
    throw new Error(
      `These runs did different work, so their times cannot be compared:\n${differences.join("\n")}`,
    );
}

/** The title of the case whose runs are ten times as long. */
export const longer = (title: string) => `${title}, ten times as long`;

export function printGrowth(comparisons: readonly Comparison[]): void {
  const rows = comparisons.flatMap((short) => {
    const long = comparisons.find(({ title }) => title === longer(short.title));
    if (!long) return [];
    return [
      [
        short.title,
        ...short.results.map((result, i) => (rateOf(result) / rateOf(long.results[i]!)).toFixed(2)),
      ],
    ];
  });
  printTable(
    ["cost of an event, long / short run", ...(comparisons[0]?.results.map(({ name }) => name) ?? [])],
    rows,
  );
}
