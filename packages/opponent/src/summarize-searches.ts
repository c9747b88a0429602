/** Says what a check has survived, or why nothing has tested it. */
import { listed, phrase, type OpponentSettings, type Sentence } from "@lightcone/base";
import type { Survival } from "@lightcone/contract";
import { executionOf, type Run } from "@lightcone/simulation";
import type { ChecksAttack } from "./plays/attack-checks.ts";
import { countScenarios, type ScenariosAttack } from "./scenarios/attack-scenarios.ts";
import { FAULT_KINDS } from "./scenarios/scenario.ts";
import type { Scene } from "./scenarios/stage.ts";
import type { Activity, Excess } from "./activity.ts";
import { readType } from "./rules/messages.ts";

export type Summary = {
  readonly sentences: readonly Sentence[];
  readonly isTested: boolean;
  /** What has used up the events of the search. */
  readonly excess?: Excess;
};

export type Generated = ScenariosAttack & { readonly scene: Scene };

export function summarizeSearches(
  attacked: ChecksAttack,
  generated: Generated | undefined,
  { isSolution }: OpponentSettings,
): Summary {
  if (attacked.excess !== undefined) return reportTooBusy(attacked.excess);
  const plays = summarizePlays(attacked);
  if (generated === undefined) return plays;
  const { finished, customers, excess, possible, scene, failures } = generated;
  // Without a request of its own, a scene is tested by the customers of its scenarios alone.
  const isIdle = scene.mostCustomers > 0 && attacked.survival.moves === 0 && attacked.runs.every(onlyStarts);
  if (!plays.isTested && !isIdle) return plays;
  if (excess !== undefined) return reportTooBusy(excess);
  const hasFailed = [...failures, ...attacked.counterexamples].some(Boolean);
  // Another answer may rightly do without a link or a service, but then the solution shows that the limits fit.
  const unused =
    isSolution && !hasFailed && FAULT_KINDS.find((kind) => scene.limits[kind] && !possible.has(kind));
  if (unused)
    return reportUntested(
      `No message of this code fits \`${unused}\` in the limits, so that fault never happens.`,
    );
  const count = countScenarios(finished);
  const survived =
    customers === 0
      ? phrase("holdsWithoutCustomers", { count })
      : phrase("holdsInScenarios", { count, customers: phrase("customerCount", { count: customers }) });
  return reportPassed(...(plays.isTested ? plays.sentences : []), survived);
}

function summarizePlays({ runs, survival }: ChecksAttack): Summary {
  const { tried, moves, isFinished, seeded, impossibleMove } = survival;
  const { plays } = tried.everything;
  if (!isFinished && seeded === undefined) return reportUntested(phrase("stoppedEarly"));
  if (impossibleMove !== undefined) return reportUntested(phrase("couldNotMove", { move: impossibleMove }));
  if (plays === 0 && moves > 0) return reportUntested(phrase("nothingToMove"), ...explainUnknownTypes(runs));
  if (plays === 0 && runs.every(onlyStarts)) return reportUntested(phrase("nodesOnlyStart"));
  const where = runs.length === 1 ? phrase("ownRun") : phrase("ownRunAndOthers", { count: runs.length - 1 });
  if (plays === 0) return reportPassed(phrase("holdsIn", { runs: where }));
  return reportPassed(phrase("holdsInPlays", { runs: where, count: plays }), ...describeDepth(survival));
}

/** A complete search of single moves needs no remark. */
function describeDepth({ moves, seeded }: Survival): Sentence[] {
  if (seeded === undefined) return moves > 1 ? [phrase("completeUpTo", { count: moves })] : [];
  const sample = phrase("chosenBySeeds", { count: seeded.plays });
  return seeded.moves === 0 ? [sample] : [phrase("completeUpTo", { count: seeded.moves }), sample];
}

const reportPassed = (...sentences: Sentence[]): Summary => ({ sentences, isTested: true });

const reportUntested = (...sentences: Sentence[]): Summary => ({ sentences, isTested: false });

const reportTooBusy = (activity: Activity): Summary => ({
  ...reportUntested(phrase("tooBusy")),
  excess: activity.findExcess(),
});

/** Explains the types in the goal's `lose` and `delay` that no node handles or sends. */
function explainUnknownTypes(runs: readonly Run[]): string[] {
  const { protocol } = runs[0]!;
  const { goal } = protocol.picture!;
  const { lose, delay } = (typeof goal === "object" && goal.faults) || {};
  const sent = runs.flatMap((run) => executionOf(run).messages.map(readType));
  const known = [...new Set([...Object.keys(protocol.onMessage), ...sent])];
  const named = [lose, delay].flatMap((types) => (typeof types === "object" ? types : []));
  const unknown = [...new Set(named)].filter((type) => type !== "*" && !known.includes(type));
  if (unknown.length === 0) return [];
  const quoted = unknown.map((type) => `“${type}”`);
  return [
    `No message has the type ${listed(quoted, "or")}.`,
    ...(known.length === 0
      ? []
      : [`In the goal's faults, choose from ${listed(known)}, and pick a link with between.`]),
  ];
}

const onlyStarts = ({ metrics, names }: Run): boolean => metrics.events <= names.length;
