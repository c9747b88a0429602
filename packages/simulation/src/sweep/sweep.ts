import { noExceptions } from "../engine/exception.ts";
import type { SimulateOptions } from "../engine/options.ts";
import { type Meter, simulate } from "../engine/simulate.ts";
import type { Fault } from "../faults/fault.ts";
import type { Protocol, Tagged } from "../protocol/protocol.ts";
import type { Run } from "../runs/run.ts";
import { Mistake } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";
import { orInfinity, requireRanges, whole } from "../values/ranges.ts";
import { integer } from "../values/shape.ts";
import { coverageOf, isCutOff, isEmpty } from "./coverage.ts";
import { addRun, emptySummary, type RunReport, type Summary } from "./summary.ts";

/** The seeds of a sweep, and what it measures in each run. */
export type SweepRange<State> = {
  /** The first seed, and the number of seeds. */
  readonly from: number;
  readonly count: number;
  /**
   * Options that differ from seed to seed, such as a random fault plan. Must be pure, because it may run in another
   * worker.
   */
  readonly vary?: (seed: number) => Partial<SimulateOptions>;
  /**
   * Measurements of a run, as integers; times in microseconds. Must also be pure: changes to outer variables may be
   * lost.
   */
  readonly measure?: (run: Run<State>) => Readonly<Record<string, number | readonly number[]>>;
  /**
   * Properties of a whole run, by their sentences, such as the linearizability of its history. They are counted under
   * `failed`, like the protocol's own properties. Must be pure.
   */
  readonly holds?: Readonly<Record<string, (run: Run<State>) => boolean>>;
  /** Called after every 16 runs with the number of finished runs. Returning true ends the sweep. */
  readonly onProgress?: (done: number, summary: Summary) => boolean | void;
};

const reportEvery = 16;
const rules = {
  from: "any",
  count: "any",
  vary: "function",
  measure: "function",
  holds: "object",
  onProgress: "function",
} as const;
const counts = whole(0, Number.MAX_SAFE_INTEGER);
const endedByProgress = orInfinity(counts, "if onProgress ends the sweep");

/**
 * Runs a protocol with one seed after another and summarizes the results. The runs keep no trace unless the options say
 * `trace: true`. Summaries of different ranges can be merged, so a large sweep can be divided among workers.
 * `counts.atEventLimit` is the number of runs that ended at `until.events`, and `counts.cutOff` of those that ended at its default.
 *
 * @example
 * sweep(
 *   ping(),
 *   { nodes: 3, model: systemModel({ timing: asynchronous() }), until: { timeMs: 1_000 } },
 *   { from: 1, count: 100, measure: ({ metrics }) => ({ delivered: metrics.delivered }) },
 * );
 */
export function sweep<State, Message extends Tagged, Timer extends string>(
  protocol: Protocol<State, Message, Timer>,
  options: Omit<SimulateOptions, "seed">,
  range: SweepRange<State>,
  meter?: Meter,
): Summary {
  const { from, count, vary, measure, holds, onProgress } = checkedOptions("sweep", range, rules);
  requireRanges("sweep", { count: [count, onProgress ? endedByProgress : counts] });
  if (count > 0) integer(from, "sweep({ from })");
  let summary = emptySummary;
  for (let done = 0; done < count; done++) {
    const seed = from + done;
    const run = simulate(protocol, { trace: false, ...options, ...vary?.(seed), seed }, meter);
    const measures = run.exception === null ? measure?.(run) : {}; // half a run would distort them
    const report = reportOf(run, seed, measures ?? {}, options.faults ?? []);
    summary = addRun(summary, holds && run.exception === null ? withVerdicts(report, run, holds) : report);
    if (done % reportEvery === reportEvery - 1 && onProgress?.(done + 1, summary) === true) break;
  }
  return summary;
}

function withVerdicts<State>(
  report: RunReport,
  run: Run<State>,
  holds: NonNullable<SweepRange<State>["holds"]>,
): RunReport {
  const verdicts = Object.entries(holds).map(([name, property]) => {
    const result: unknown = typeof property === "function" ? property(run) : null;
    if (typeof result === "boolean") return [name, !result || report.failed[name] === true] as const;
    throw new Mistake(
      `sweep({ holds }): "${name}" must be a function that returns true or false. For a verdict, return verdict.kind === "ok".`,
    );
  });
  if (verdicts.length === 0)
    throw new Mistake('sweep({ holds }) names no property: give { "a sentence": (run) => true or false }.');
  return { ...report, failed: { ...report.failed, ...Object.fromEntries(verdicts) } };
}

/**
 * The results of one run for a summary: its metrics, its properties by name, the measurements, and what it tested.
 * `commonFaults` are the faults that all runs have, so that each of them must strike in some run.
 */
export function reportOf<State>(
  run: Run<State>,
  seed: number,
  measures: Readonly<Record<string, number | readonly number[]>> = {},
  commonFaults: readonly Fault[] = [],
): RunReport {
  const { always, sometimes, eventually, onStep, monitors } = run.protocol;
  const violated = new Set(run.violations.map(({ property }) => property));
  const checked = [always, eventually, onStep, monitors].flatMap((properties) =>
    Object.keys(properties ?? {}),
  );
  if (run.options.onException === "stop") checked.push(noExceptions);
  const { events, sent, delivered, lost } = run.metrics;
  const { faults } = run.options;
  const coverage = coverageOf(run as Run, faults === commonFaults ? { common: faults } : { varying: faults });
  const counts: Record<string, number> = { events, sent, delivered, lost };
  if (events >= run.options.maxEvents) counts["atEventLimit"] = 1;
  if (isCutOff(run as Run)) counts["cutOff"] = 1;
  return {
    seed,
    ...(!isEmpty(coverage) && { coverage }),
    counts,
    failed: Object.fromEntries(checked.map((name) => [name, violated.has(name)])),
    reached: Object.fromEntries(
      Object.keys(sometimes ?? {}).map((name) => [name, !run.unreached.includes(name)]),
    ),
    measures: Object.fromEntries(
      Object.entries(measures).map(([name, values]) => [
        name,
        typeof values === "number" ? [values] : values,
      ]),
    ),
  };
}
