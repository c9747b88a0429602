import {
  merge,
  type Meter,
  Mistake,
  type Protocol,
  type Run,
  simulate as simulateOne,
  type SimulateOptions,
  type Summary,
  type sweep as sweepMany,
} from "@lightcone/simulation";
import {
  checkedOptions,
  describeException,
  isSameException,
  noExceptions,
  type Origin,
  requireNumber,
  requireRanges,
  type Tagged,
  whole,
  withOrigin,
} from "@lightcone/simulation/parts";
import { toldByException } from "./account.ts";
import { Failure, Passed, untested } from "./finding.ts";
import { propertyCode, type WithProperties } from "./property-code.ts";
import { findSweepGaps } from "./run-gaps.ts";
import { anySeed } from "./seed-choice.ts";
import { testedBy } from "./tested.ts";

/** The executions that a check examines, and what counts as wrong. */
export type SeedRange<State> = {
  /** The first seed (default 1) and the number of seeds. Without `from`, grading with private seeds begins elsewhere. */
  readonly from?: number;
  readonly count: number;
  /** Options that differ by seed, such as a random plan of faults. Must be pure. */
  readonly vary?: (seed: number) => Partial<SimulateOptions>;
  /**
   * Returns what is wrong with a run, as a sentence without numbers, or null. The sentence is also the reason, unless
   * `fails(sentence, { reason })` gives another one. Default: the property that the run violates first. Must be pure,
   * because it may run in another worker.
   */
  readonly wrong?: (run: Run<State>) => string | Failure | null;
  /** Ends at the first wrong run instead of counting them. Default false. */
  readonly stopAtFailure?: boolean;
};

type Verbs = {
  readonly simulate: typeof simulateOne;
  readonly sweep: typeof sweepMany;
  readonly meter?: Meter;
};

/** The name of the measure that collects the seeds of wrong runs. */
const wrongSeeds = "the seeds of wrong executions";

/**
 * A check over many seeds. It fails with the first execution that is wrong. It is untested if a `sometimes` property, a
 * planned fault, the success of an operation or a deadline occurred in no execution, or if nothing judges the runs.
 */
export const overSeedsWith =
  ({ simulate, sweep, meter }: Verbs) =>
  <State, Message extends Tagged, Timer extends string>(
    protocol: Protocol<State, Message, Timer>,
    options: Omit<SimulateOptions, "seed">,
    range: SeedRange<State>,
  ): Failure | Passed => {
    const rules = {
      from: "any",
      count: "any",
      vary: "function",
      wrong: "function",
      stopAtFailure: "flag",
    } as const;
    checkedOptions("overSeeds", range, rules);
    const offset = meter?.seedOffset?.() ?? 0;
    const { from = 1 + offset, count, vary, wrong, stopAtFailure = false } = range;
    requireNumber(count, "overSeeds({ count })", 1);
    requireRanges("overSeeds", { from: [from, anySeed], count: [count, whole(1)] });
    const measure = wrong && ((run: Run<State>) => seedIf(wrong(run) !== null, run.options.seed));
    const seeds = { from, count, ...(vary && { vary }), ...(measure && { measure }) };
    const optionsFor = (seed: number) => ({ ...options, ...vary?.(seed), seed });
    const origin: Origin = {
      rerun: (seed, meter) =>
        simulateOne(protocol, { ...optionsFor(seed), trace: true, onException: "stop" }, meter),
      ...(wrong && {
        wrong: (run) =>
          run.exception ? describeException(run.exception) : sentenceOf(wrong(run as Run<State>)),
      }),
    };
    const find = wrong ? wrongOf : violatedOf;
    let summary: Summary;
    try {
      summary = sweep(protocol, options, { ...seeds, count: stopAtFailure ? 1 : count });
      for (let done = 1; stopAtFailure && done < count && find(summary) === null; done++)
        summary = merge(summary, sweep(protocol, options, { ...seeds, from: from + done, count: 1 }));
    } catch (error) {
      throw error instanceof Error ? withOrigin(error, origin) : error;
    }
    const found = find(summary);
    if (found === null) {
      const passed = new Passed(`In all ${count} executions.`, origin, testedBy(summary.coverage));
      // Private seeds may miss a rare case by chance. The public ones have reached it.
      if (offset !== 0) return passed;
      const gaps = findSweepGaps(summary, wrong !== undefined);
      return (
        unreachedIn(protocol, summary, count) ?? (gaps.length > 0 ? untested(gaps, passed.tested) : passed)
      );
    }
    const run = simulate(protocol, optionsFor(found.seed));
    if (wrong && run.exception) {
      const details = {
        reason: "throws",
        shows: run as Run,
        isSame: (other: Run) => isSameException(run as Run, other),
      };
      return new Failure(describeException(run.exception), details, "throws", {
        origin,
        seed: found.seed,
        retell: toldByException,
      });
    }
    const failure = wrong ? wrong(run) : (run.violations[0]?.property ?? null);
    if (failure === null)
      throw new Mistake(
        `Seed ${found.seed} gave a different execution the second time: make the protocol and the options pure.`,
      );
    const reason = reasonOf(failure);
    const description =
      failure instanceof Failure ? failure.says : wrong ? failure : `“${failure}” is violated`;
    const where = stopAtFailure ? `With seed ${found.seed}` : `In ${found.hits} of ${count} executions`;
    const says = `${where}: ${description}${/[.?!]$/.test(description) ? "" : "."}`;
    const isSame = wrong
      ? (other: Run) => !other.exception && reasonOf(wrong(other as Run<State>)) === reason
      : null;
    const retell = (small: Run) => {
      const again = wrong ? (wrong(small as Run<State>) ?? description) : null;
      return again instanceof Failure ? again.told : { headline: again ?? undefined };
    };
    return new Failure(says, { reason, shows: run as Run, isSame }, propertyCode(protocol, reason), {
      origin,
      retell,
      seed: found.seed,
    });
  };

const reasonOf = <T extends string | null>(failure: T | Failure): T | string =>
  failure instanceof Failure ? (failure.reason ?? failure.says) : failure;

const sentenceOf = (failure: string | Failure | null) =>
  failure instanceof Failure ? failure.says : failure;

const seedIf = (isWrong: boolean, seed: number): Readonly<Record<string, readonly number[]>> => ({
  [wrongSeeds]: isWrong ? [seed] : [],
});

type Found = { readonly seed: number; readonly hits: number } | null;

/** A sweep does not measure a run that an exception has stopped. Such a run is wrong too. */
function wrongOf({ measures, failed }: Summary): Found {
  const { firstSeed = null, hits = 0 } = failed[noExceptions] ?? {};
  if (firstSeed !== null) return { seed: firstSeed, hits };
  const { min = null, count = 0 } = measures[wrongSeeds] ?? {};
  return min === null ? null : { seed: min, hits: count };
}

/** The property that the first failing seed violates, and the number of executions that violate it. */
function violatedOf({ failed }: Summary): Found {
  const [first] = Object.values(failed)
    .flatMap(({ firstSeed, hits }) => (firstSeed === null ? [] : [{ seed: firstSeed, hits }]))
    .sort((a, b) => a.seed - b.seed || b.hits - a.hits);
  return first ?? null;
}

function unreachedIn(
  { sometimes = {} }: WithProperties,
  { reached }: Summary,
  count: number,
): Failure | null {
  // In the protocol's order. A summary sorts its properties by name, which changes when they are reworded.
  const never = Object.keys(sometimes).find((name) => reached[name]?.hits === 0);
  if (never === undefined) return null;
  const says = `In none of ${count} executions: “${never}”.`;
  return new Failure(says, { reason: `never ${never}` }, propertyCode({ sometimes }, never), {
    untested: {},
  });
}
