/** Runs that show the timers of async code, the messages that its stalls can aim at, and its usual refusals. */
import type { Run, SimulateOptions } from "@lightcone/simulation";
import { capturePrints, type Repeats } from "@lightcone/simulation/parts";
import { findTimeLimitMs, listCodeTimes } from "./code-times.ts";
import type { FullScenario } from "./options.ts";
import { listTargets } from "./stall-aims.ts";
import type { Target } from "./stall-schedule.ts";
import { eventsOfPreview, trialOf, usualCalmAtMs } from "./trial.ts";
import { nameRefusal } from "./unfinished.ts";

type Simulate = (options: SimulateOptions) => Run;

/** Adds the functions `list…` if the scenario follows the times of its code. Each runs its probes when a seed first needs it. */
export function addProbes(scenario: FullScenario, simulate: Simulate): FullScenario {
  const { writtenTimesMs } = scenario;
  if (!writtenTimesMs) return scenario;
  let timesMs: number[] | undefined;
  let targets: Target[] | undefined;
  let refusals: Set<string> | undefined;
  const listAll = () => (timesMs ??= findTimes(scenario, writtenTimesMs, simulate));
  const limitMs = findTimeLimitMs(scenario);
  return {
    ...scenario,
    listTimes: () => listAll().filter((ms) => ms <= limitMs),
    // Other large numbers are sizes, or the constants of a hash.
    listLongerTimes: () => listAll().filter((ms) => ms > limitMs && ms % 1_000 === 0),
    listStallTargets: () => (targets ??= findStallTargets(scenario, simulate)),
    listUsualRefusals: () => (refusals ??= findUsualRefusals(scenario, simulate)),
  };
}

/** Looks at one run without harsh faults, and at two with those of the scenario. */
function findTimes(scenario: FullScenario, writtenMs: readonly number[], simulate: Simulate): number[] {
  const probed = [{ ...scenario, harsh: [] }, scenario, scenario];
  const runs = probed.map((each, place) => runProbe(each, place + 1, simulate));
  return listCodeTimes(writtenMs, runs);
}

/** The kinds of messages in a run without harsh faults, each with the ways in which it can stall. */
function findStallTargets(scenario: FullScenario, simulate: Simulate): Target[] {
  const run = runProbe({ ...scenario, harsh: [] }, 1, simulate);
  const nodes = scenario.targets ?? run.nodes;
  return listTargets(run, { harsh: scenario.harsh, model: run.options.model, nodes });
}

/** Long enough for about 700 operations, so that rare refusals show too. */
const untilOfRefusals = { timeMs: 40_000, events: 50_000 };

/**
 * In a run without faults, the clients repeat only their successes. So each refusal is either for a new operation, such as "sold
 * out", or for a finished one, such as "already done".
 */
function findUsualRefusals(scenario: FullScenario, simulate: Simulate): Set<string> {
  const repeats: Repeats = { fromMs: 0, isUnfinished: (_, { outcome }) => outcome === "ok" };
  const { history } = runProbe({ ...scenario, harsh: [] }, 1, simulate, ({ workload }) => ({
    ...(workload && { workload: { ...workload, retries: 0, timeoutMs: usualCalmAtMs, repeats } }),
    faults: [],
    trace: false,
    until: untilOfRefusals,
  }));
  return new Set(history.filter(({ kind }) => kind === "fail").map(nameRefusal));
}

function runProbe(
  scenario: FullScenario,
  seed: number,
  simulate: Simulate,
  change?: (options: SimulateOptions) => Partial<SimulateOptions>,
): Run {
  const plain = { ...scenario, hasStalls: false, crashAfterMessages: false };
  const until = { timeMs: usualCalmAtMs, events: eventsOfPreview };
  function play(): Run {
    const { options } = trialOf(plain, seed, simulate);
    return simulate({ ...options, trace: true, until, ...change?.(options) });
  }
  return capturePrints(play).value;
}
