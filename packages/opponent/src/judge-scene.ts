/** Marks an answer by the checks of the scene that runs it. */
import { counted, listed, phrase } from "@lightcone/base";
import {
  findingOf,
  type Judgment,
  judgmentOf,
  type Outcome,
  Passed,
  untested,
} from "@lightcone/checkers/findings";
import { messageType } from "@lightcone/diagrams/scene";
import { executionOf, type Meter, Mistake, Run } from "@lightcone/simulation";
import { listChecks, originOf, withOrigin } from "@lightcone/simulation/parts";
import type { Survival } from "./attack.ts";
import { attackChecks, type ChecksAttack } from "./attack-checks.ts";
import { describeCounterexample } from "./describe-counterexample.ts";
import { collectPhrases, joinSentences, type Sentence } from "./sentences.ts";

/**
 * One finding for each check, as from `judge`. The search has its own limit, so it spends nothing of the meter.
 * Throws a `Mistake` if the value is not a scene that can be a task.
 */
export function judgeScene(run: Run, meter: Meter): Judgment {
  const scene = requireGradableScene(run);
  const progress: Meter = {
    spend: (_events, _status, plays = 0) => meter.spend(0, `${counted(plays, "play")} tried`, plays),
  };
  const attacked = attackChecks(scene, progress);
  const findings = listChecks(scene.protocol.picture!.checks!).map(({ id, sentence }, check) => {
    const counterexample = attacked.counterexamples[check];
    const failure =
      counterexample && describeCounterexample(attacked.runs, counterexample, { id, index: check }, progress);
    const finding = failure ? findingOf(id, sentence, failure) : reportUnbrokenCheck(id, sentence, attacked);
    // The id replaces a missing reason only for matching. The page then offers feedback as a guess.
    return finding.reason === id ? withOrigin({ ...finding, reason: null }, originOf(finding)) : finding;
  });
  return judgmentOf(findings);
}

export function requireGradableScene(value: unknown): Run {
  if (!(value instanceof Run))
    throw new Mistake(
      "The scene of an exercise must end with one run that has checks, as in simulate(...).drawn({ checks }).",
    );
  const run = value as Run;
  const { checks, goal } = run.protocol.picture ?? {};
  if (checks === undefined)
    throw new Mistake(
      "The scene has no checks, so it cannot judge an answer: add them with drawn({ checks }).",
    );
  if (typeof goal !== "object") return run;
  if (goal.repair?.proof !== undefined)
    throw new Mistake(
      "The scene's second round has a proof that no repair exists, so it cannot be a task: remove the proof or the exercise.",
    );
  // Such a win shows no flaw in the code, so only the checks count.
  const { when: _when, atEnd: _atEnd, won: _won, ...rules } = goal;
  return goal.attack === false ? run.drawn({ goal: rules }) : run;
}

/** The finding for a check that no play has broken. */
function reportUnbrokenCheck(id: string, check: string, attacked: ChecksAttack) {
  const { sentences, createOutcome } = summarizeSearch(attacked);
  const finding = findingOf(id, check, createOutcome(joinSentences(sentences)));
  return withOrigin({ ...finding, phrased: collectPhrases(sentences) }, originOf(finding));
}

type Result = { readonly sentences: readonly Sentence[]; readonly createOutcome: (says: string) => Outcome };

function summarizeSearch({ runs, survival }: ChecksAttack): Result {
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

const reportPassed = (...sentences: Sentence[]): Result => ({
  sentences,
  createOutcome: (says) => new Passed(says),
});

const reportUntested = (...sentences: Sentence[]): Result => ({
  sentences,
  createOutcome: (says) => untested([says]),
});

/** Explains the types in the goal's `lose` and `delay` that no node handles or sends. */
function explainUnknownTypes(runs: readonly Run[]): string[] {
  const { protocol } = runs[0]!;
  const { goal } = protocol.picture!;
  const { lose, delay } = (typeof goal === "object" && goal.faults) || {};
  const sent = runs.flatMap((run) => executionOf(run).messages.map(messageType));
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
