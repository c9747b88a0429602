import {
  merge,
  type Meter,
  Mistake,
  type Protocol,
  Run,
  simulate,
  summaryFromJson,
  summaryToJson,
  sweep,
} from "@lightcone/simulation";
import {
  checkedOptions,
  type AnyProtocol,
  checkProtocol,
  isLive,
  surroundingsOf,
  type Tagged,
  withHeartbeat,
} from "@lightcone/simulation/parts";
import { shrink } from "../shrink/shrink.ts";
import { Failure, type FailureDetails, type Outcome, untested } from "./finding.ts";
import { overFaultsWith } from "./generated/over-faults.ts";
import { overInputsWith } from "./generated/over-inputs.ts";
import { Probes } from "./generated/probes.ts";
import type { Finding, Judgment } from "./judgment.ts";
import { judgmentOf } from "./judgment-of.ts";
import { overSeedsWith } from "./over-seeds.ts";
import { runCheck } from "./run-check.ts";
import { type Demands, findNeverDecided } from "./scenarios/never-decided.ts";
import type { ServiceOptions } from "./scenarios/options.ts";
import { readScenarios } from "./scenarios/read-scenarios.ts";
import { runScenario } from "./scenarios/run-scenario.ts";
import { Score } from "./score.ts";
import { checkSeedChoice, type SeedChoice, seedChoiceRules } from "./seed-choice.ts";

/**
 * The checks of a test. The key of a check is either a sentence that should be true of the answer, or an id, in which
 * case the check has the sentence. A check without an id is identified by its position among those without one, so its
 * sentence can be reworded.
 */
export type Checks = Readonly<Record<string, (() => Outcome) | Check>>;

export type Check = {
  readonly sentence: string;
  readonly check: () => Outcome;
  /** The same check with the seeds that `judge` was asked for. The checks of a service have it. */
  readonly withSeeds?: (choice: SeedChoice, id: string) => Outcome;
  /** What the whole test must decide. The checks of a service have it. */
  readonly demands?: Demands;
};

/** The options of `judge`. The choice of seeds applies to `serviceChecks`. */
export type JudgeOptions = SeedChoice & {
  /** Skips the checks after the first one that fails; an untested one does not count. Default false. */
  readonly stopAtFailure?: boolean;
};

/**
 * The library functions that judging calls. A host can pass its own versions, which count events and divide the work.
 */
export type Verbs = {
  readonly simulate: typeof simulate;
  readonly sweep: typeof sweep;
  readonly shrink: typeof shrink;
  /** Counts the events of service tests, and knows their earlier failing seeds. */
  readonly meter?: Meter;
};

/** Creates the functions for writing tests from the library functions of a host. */
export const judging = (verbs: Verbs) =>
  functionsFor({ ...verbs, score: new Score(verbs.meter), probes: new Probes(verbs.meter) });

type Host = Verbs & { readonly score: Score; readonly probes: Probes };

const functionsFor = (verbs: Host) => ({
  /**
   * Runs all checks in order. An answer passes if every check does. A check that throws fails with the thrown error,
   * because the error may come from the answer's own code.
   *
   * @example
   * const majorityOf = (nodes: number) => Math.ceil(nodes / 2); // the answer to judge
   * judge({
   *   "3 nodes need 2": () => majorityOf(3) === 2 || "Two of three nodes are a majority.",
   *   "4 nodes need 3": () => majorityOf(4) === 3 || "Two halves do not overlap.",
   * });
   */
  judge: (checks: Checks, options: JudgeOptions = {}): Judgment =>
    verbs.probes.judge(
      () => identifyChecks(checks),
      () => runTest(checks, options, verbs),
    ),

  /**
   * Runs a range of seeds. It fails with the first seed whose run is wrong, or if a `sometimes` was never reached.
   * The check is also untested if its runs leave a gap in their coverage. With `wrong`, only faults that never struck and
   * runs that were cut off count.
   *
   * @example
   * const options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 500 } };
   * judge({
   *   "no message is lost": () =>
   *     overSeeds(ping(), options, { count: 20, wrong: ({ metrics }) => (metrics.lost > 0 ? "one is lost" : null) }),
   * });
   */
  overSeeds: overSeedsWith(verbs),

  /**
   * Calls a function with seeded inputs of very different sizes (200 by default), and shrinks the first one that fails.
   *
   * @example
   * const largest = (numbers: number[]) => numbers.toSorted().at(-1); // the answer to judge
   * judge({
   *   "it finds the largest number": () =>
   *     overInputs(largest, (pick) => {
   *       const numbers = pick.list(1, 30, () => pick.integer(0, 1_000));
   *       return { args: [numbers], expected: Math.max(...numbers) };
   *     }),
   * });
   */
  overInputs: overInputsWith(verbs),

  /**
   * Runs a protocol or services under long, repeated and combined faults. A failure lists the faults that it needs. The
   * check is untested if a kind of fault never struck.
   *
   * @example
   * const _setting = { nodes: 2, model: steady({ latencyMs: 10 }), until: { timeMs: 2_000 } };
   * judge({
   *   "a pause loses no message": () =>
   *     overFaults({
   *       kinds: { pause: ({ atMs, forMs }, pick) => pause(pick.oneOf(["A", "B"]), { atMs, forMs }) },
   *       withinMs: 500,
   *       longestMs: 1_000,
   *       run: ({ faults, seed }) => simulate(ping(), { ..._setting, faults, seed }),
   *       check: ({ metrics }) => metrics.lost === 0 || "A message is lost.",
   *     }),
   * });
   */
  overFaults: overFaultsWith(verbs),

  /**
   * The given seed, or another one when an instructor grades with private seeds. Use it for a run that a right answer must
   * pass with any seed. `overSeeds` and the checks of a service do so on their own.
   *
   * @example
   * const _options = { nodes: 2, model: systemModel({ timing: asynchronous() }), until: { timeMs: 500 } };
   * judge({ "the properties hold": () => simulate(ping(), { ..._options, seed: privateSeed(1) }) });
   */
  privateSeed: (seed: number): number => seed + (verbs.meter?.seedOffset?.() ?? 0),

  /**
   * Tests a service: first in named scenarios, then under harsh faults. Each run must keep the invariants and the
   * protocol's properties, have a linearizable history, and serve its clients once the faults end. The test tries
   * earlier failing seeds first, stops at the first failure and shrinks it.
   *
   * @example
   * const { reply } = effects<never>();
   * const countsRetries = defineProtocol<number, never, never>({
   *   name: "counter",
   *   init: () => [0],
   *   onMessage: {},
   *   onTimer: {},
   *   onRequest(sum, { id, operation }) {
   *     const next = (operation as { f: string }).f === "add" ? sum + 1 : sum;
   *     return [next, reply(id, next)];
   *   },
   * });
   * testService(countsRetries, { specification: counter, nodes: 1, harsh: ["loss"] });
   */
  testService: <State, Message extends Tagged, Timer extends string>(
    protocol: Protocol<State, Message, Timer>,
    options: ServiceOptions<NoInfer<State>>,
  ): Judgment =>
    runTest(
      checksOfService(protocol as never, options as never, verbs, { followsTimes: true }),
      { stopAtFailure: true },
      verbs,
    ),

  /**
   * The checks of `testService`, one for each scenario, so that a test can put other checks beside them.
   *
   * @example
   * import { abd } from "lightcone/protocols/abd";
   *
   * const scenarios = { "one node is down": { faults: [crash("A", { atMs: 100 })] } };
   * judge(serviceChecks(abd(), { specification: register, scenarios, seeds: 0 }));
   */
  serviceChecks: <State, Message extends Tagged, Timer extends string>(
    protocol: Protocol<State, Message, Timer>,
    options: ServiceOptions<NoInfer<State>>,
  ): Readonly<Record<string, Check>> =>
    checksOfService(protocol as never, options as never, verbs, { followsTimes: false }),
});

/**
 * Reports that a check fails, why, and what shows it. The sentence may become the headline of a scene, so it should make
 * sense without the name of its check.
 *
 * @example
 * const timeoutMs = 30;
 * judge({
 *   "the timeout covers a round trip": () =>
 *     timeoutMs >= 40 || fails("The answer may take 40 ms.", { reason: "too short" }),
 * });
 */
export const fails = (says: string, details: FailureDetails = {}): Failure => {
  checkedOptions("fails", details, {
    reason: "text",
    advice: "text",
    shows: "any",
    node: "text",
    isSame: "function",
    event: "number",
    checked: "object",
  });
  const { advice, reason, shows, node } = details;
  if (node !== undefined && shows instanceof Run && !shows.names.includes(node))
    throw new Mistake(`fails({ node }) is "${node}", but the run has only ${shows.names.join(", ")}.`);
  if (!advice) return new Failure(says, details);
  return new Failure(`${says} ${advice}`, details, reason, { told: { headline: says, advice } });
};

/** The plain library functions, and those that a host needs to divide a sweep. */
export const verbs = { simulate, sweep, shrink, merge, summaryToJson, summaryFromJson };

export const { judge, overFaults, overInputs, overSeeds, privateSeed, serviceChecks, testService } =
  judging(verbs);

/** Runs the checks. If they pass but leave a property of a service undecided, one more check says so. */
function runTest(checks: Checks, options: JudgeOptions, host: Host): Judgment {
  const judgment = runChecks(checks, options, host);
  if (!judgment.passes) return judgment;
  const played = Object.values(checks).flatMap((check, place) =>
    typeof check === "object" && check.demands
      ? { ...check.demands, tested: judgment.findings[place]!.tested }
      : [],
  );
  const gaps = findNeverDecided(played);
  // Private seeds may miss a rare case by chance. The public ones have reached it.
  if (gaps.length === 0 || host.meter?.seedOffset?.()) return judgment;
  const decided = { sentence: "the scenarios decide every property", check: () => untested(gaps) };
  return judgmentOf([...judgment.findings, ...runChecks({ "all-decided": decided }, {}, host).findings]);
}

function checksOfService(
  protocol: AnyProtocol,
  options: ServiceOptions<unknown>,
  { score: { meter } }: Host,
  { followsTimes }: { readonly followsTimes: boolean },
): Record<string, Check> {
  checkProtocol(protocol);
  const scenarios = readScenarios(options, surroundingsOf(protocol), {
    isAsync: isLive(protocol),
    followsTimes,
  });
  const checks = scenarios.map((scenario) => {
    const withSeeds = (choice: SeedChoice, id: string) => {
      const chosen = Object.fromEntries(Object.entries(choice).filter(([, value]) => value !== undefined));
      return runScenario(protocol, { ...scenario, id }, { ...options, ...chosen }, meter ?? null);
    };
    const demands = {
      protocol: protocol.name,
      eventually: Object.keys(protocol.eventually ?? {}),
      sometimes: Object.keys(protocol.sometimes ?? {}),
      progress: scenario.progress !== false,
    };
    return [
      scenario.id,
      { sentence: scenario.sentence, check: () => withSeeds({}, scenario.id), withSeeds, demands },
    ] as const;
  });
  return Object.fromEntries(checks);
}

function identifyChecks(checks: Checks): (Check & { readonly id: string })[] {
  checkedOptions("judge", { checks }, { checks: "object" }, ["checks"]);
  let unnamed = 0;
  return Object.entries(checks).map(([name, given]) =>
    typeof given === "function"
      ? { id: `check ${(unnamed += 1)}`, sentence: name, check: given }
      : { ...given, id: name },
  );
}

const notRun = { passes: false, says: null, reason: null, code: null, shows: null, skipped: true } as const;

function runChecks(checks: Checks, options: JudgeOptions, host: Host): Judgment {
  checkedOptions("judge", options, { stopAtFailure: "flag", ...seedChoiceRules });
  checkSeedChoice(options, "judge");
  const failing: Finding[] = [];
  const { score } = host;
  const report = () => score.meter?.spend(0, "Reading the run");
  const findings = identifyChecks(checks).map(
    ({ id, sentence, check, withSeeds }, place, { length }): Finding => {
      // An untested check has found nothing, so the others still run.
      if (options.stopAtFailure && failing.some((each) => !each.untested))
        return { id, check: sentence, ...notRun };
      score.set(place - failing.length, length);
      score.meter?.spend(0, sentence);
      // The hundreds of runs of a service would flood a terminal.
      const finding = withSeeds
        ? withHeartbeat(report, () =>
            runCheck(id, sentence, () => withSeeds(options, id), host.shrink, "outside runs"),
          )
        : runCheck(id, sentence, () => host.probes.runCheck(id, check), host.shrink, "all");
      if (!finding.passes) failing.push(finding);
      return finding;
    },
  );
  score.set(0, 0);
  if (findings.length === 0)
    throw new Mistake('judge was given no checks: give { "a sentence that should be true": () => ... }.');
  return judgmentOf(findings);
}
