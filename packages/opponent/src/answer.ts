/** The opponent's side of an `AttackQuestion`. */
import { goalOf, outcomeOf } from "@lightcone/diagrams/game";
import type { Meter, Run } from "@lightcone/simulation";
import { type Attack, attack, USUAL_EFFORT } from "./attack.ts";
import { attackChecks, isClearer } from "./attack-checks.ts";
import { andLongDelays } from "./long-delays.ts";
import { attackWithOtherSeeds, hasDrawn, SEEDS_EFFORT, type SeedsResult } from "./other-seeds.ts";
import { type AttackQuestion, isAttackQuestion } from "./question.ts";
import { attackRepair } from "./round.ts";
import { roundRulesOf, withRules } from "./round-rules.ts";
import { follow } from "./script.ts";
import { freeOfCharge, type Observer, tableFor } from "./table.ts";

/** Null if the question is about no game among these runs. */
export function answerAttack(
  runs: readonly Run[],
  question: unknown,
  meter: Meter,
): Attack | SeedsResult | null {
  if (!isAttackQuestion(question)) return null;
  const shown = runs[question.run];
  if (shown === undefined) return null;
  const run = withRules(shown, question.rules);
  const { checksDuty, triesOtherSeeds } = question;
  if (triesOtherSeeds)
    return attackWithOtherSeeds(run, { meter, checksDuty, effort: shareOf(SEEDS_EFFORT, run, question) });
  if (checksDuty && run.protocol.picture?.checks !== undefined) return attackOnChecks(run, meter);
  let isRandom = hasDrawn(run);
  const observer: Observer = {
    spend: (...progress) => meter.spend(...progress),
    onRun(played) {
      if (hasDrawn(played)) isRandom = true;
    },
  };
  const usual = attackWithOwnSeed(run, question, observer);
  const attacked = usual && checksDuty ? andLongDelays(usual, run, { meter: observer }) : usual;
  return attacked?.kind === "survived" && isRandom ? { ...attacked, hasDrawn: true } : attacked;
}

/** The page shows one play: the shortest, and among those the one that breaks the earliest check. */
function attackOnChecks(run: Run, meter: Meter): Attack {
  const { breaches, survival } = attackChecks(run, meter);
  const found = breaches.filter((breach) => breach !== undefined);
  if (found.length === 0) return survival;
  return found.reduce((best, breach) => (isClearer(breach, best) ? breach : best));
}

function attackWithOwnSeed(run: Run, question: AttackQuestion, meter: Observer): Attack | null {
  const { checksDuty, prefersSolution } = question;
  const rules = checksDuty ? roundRulesOf(run) : null;
  if (rules !== null) return attackRepair(run, rules, { meter });
  const solved = prefersSolution ? authorsWin(run, meter) : null;
  return solved ?? attack(run, { meter, checksDuty, effort: shareOf(USUAL_EFFORT, run, question) });
}

/** If an exercise decides the round, a long search would only keep the reader from it. */
function shareOf(effort: number, run: Run, { checksDuty, searches }: AttackQuestion): number {
  return (checksDuty && leadsToExercise(run) ? effort / 10 : effort) / searches;
}

function leadsToExercise({ protocol }: Run): boolean {
  const goal = protocol.picture?.goal;
  return typeof goal === "object" && goal.repair?.exercise !== undefined;
}

function authorsWin(run: Run, meter: Meter): Attack | null {
  const table = tableFor(run, freeOfCharge(meter));
  const { position, script } = follow(table, goalOf(table.start)?.solution ?? []);
  return outcomeOf(position) === "won" ? { kind: "won", turns: position.turns, script } : null;
}
