/** Reports the opponent's attack on an answer as `judge` does. */
import type { Probe } from "@lightcone/base";
import {
  type Failure,
  findingOf,
  type Judgment,
  judgmentOf,
  judgmentOfProbes,
  Passed,
  untested,
} from "@lightcone/checkers/findings";
import { attackAnswer, type Breach } from "@lightcone/opponent/attack-answer";
import { requireGradableScene } from "@lightcone/opponent/gradable-scene";
import { replayProbes, storePlay, storeScenario } from "@lightcone/opponent/probes";
import { describeLimits } from "@lightcone/opponent/scenarios/describe-limits";
import type { Summary } from "@lightcone/opponent/summarize-searches";
import type { Meter, Run } from "@lightcone/simulation";
import { listChecks, originOf, surroundingsOf, withOrigin } from "@lightcone/simulation/parts";
import { adviseOnExcess } from "./failures/advise-on-excess.ts";
import { followSolution } from "./attack-repair.ts";
import { describeCounterexample } from "./failures/describe-counterexample.ts";
import type { Check } from "./failures/report-failure.ts";
import { describeScenario } from "./failures/describe-scenario.ts";
import { collectPhrases, joinSentences } from "./failures/sentences.ts";

/** One finding for each check. Throws a `Mistake` if the value is not a scene that can be a task. */
export function judgeScene(run: Run, meter: Meter): Judgment {
  const scene = requireGradableScene(run);
  const settings = meter.describeAnswer?.() ?? { numbers: [] };
  if (settings.probes) return judgmentOfProbes(replayProbes(scene, settings.probes, meter));
  const attacked = attackAnswer(scene, meter, { ...settings, followSolution });
  const describing: Meter = { spend: () => meter.spend(0, "describing a failure") };
  const findings = listChecks(scene.protocol.picture!.checks!).map(({ id, sentence }, index) => {
    const breach = attacked.breaches[index];
    const finding = breach
      ? findingOf(id, sentence, describeBreach(attacked.runs, breach, { id, index }, describing))
      : reportUnbrokenCheck(id, sentence, attacked.summarize());
    // The id replaces a missing reason only in the signature, because it says nothing about the mistake.
    const reason = finding.reason === id ? null : finding.reason;
    const rule = finding.account && { account: { ...finding.account, isRule: true as const } };
    const plain = breach &&
      "play" in breach &&
      breach.failsWithoutMoves && { failsWithoutMoves: true as const };
    return withOrigin({ ...finding, reason, ...rule, ...plain }, originOf(finding));
  });
  const judgment = judgmentOf(findings);
  if (settings.listsProbes) {
    const probes = attacked.breaches.flatMap((breach) => (breach ? storeBreach(breach) : []));
    const isOfServices = surroundingsOf(scene.protocol).patienceMs !== undefined;
    return { ...judgment, probes, ...(isOfServices && { isOfServices: true }) };
  }
  if (!settings.isSolution) return judgment;
  const { baseline, failingRoutes } = attacked;
  const checks = findings.map(({ check }) => check);
  const limits = attacked.scene ? describeLimits(attacked.scene) : [];
  return { ...judgment, baseline, rules: { limits, checks }, failingRoutes };
}

const describeBreach = (runs: readonly Run[], breach: Breach, check: Check, meter: Meter): Failure =>
  "play" in breach
    ? describeCounterexample(runs, breach.play, check, meter)
    : describeScenario(breach.scene, breach.scenario, check, meter);

const storeBreach = (breach: Breach): Probe =>
  "play" in breach ? storePlay(breach.play) : storeScenario(breach.scene, breach.scenario.scenario);

function reportUnbrokenCheck(id: string, check: string, { sentences: own, excess, isTested }: Summary) {
  const sentences = excess ? [...own, adviseOnExcess(excess)] : own;
  const says = joinSentences(sentences);
  const finding = findingOf(id, check, isTested ? new Passed(says) : untested([says]));
  return withOrigin({ ...finding, phrased: collectPhrases(sentences) }, originOf(finding));
}
