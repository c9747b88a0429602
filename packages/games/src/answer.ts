/** The opponent's side of an `AttackQuestion`. */
import type { Answer, Attack, AttackQuestion } from "@lightcone/contract";
import { waiveBudget } from "@lightcone/opponent/plays/meters";
import { attackWithOtherSeeds, hasDrawn, SEEDS_EFFORT } from "@lightcone/opponent/plays/other-seeds";
import type { Observer } from "@lightcone/opponent/plays/play";
import { overrideRules, readRoundRules } from "@lightcone/opponent/plays/round-rules";
import type { Meter, Run } from "@lightcone/simulation";
import { goalOf, outcomeOf } from "./rules/position.ts";
import { attack, USUAL_EFFORT } from "./attack.ts";
import { createGame } from "./game.ts";
import { attackRepair, attackSceneWithChecks, continueWithLongDelays } from "./attack-repair.ts";
import { followScript } from "./script.ts";

/** Null if the question is about no game among these runs. */
export function answerAttack(runs: readonly Run[], question: AttackQuestion, meter: Meter): Answer | null {
  const shown = runs[question.run];
  if (shown === undefined) return null;
  const run = overrideRules(shown, question.rules);
  const { checksDuty, triesOtherSeeds } = question;
  if (triesOtherSeeds) {
    const effort = divideEffort(SEEDS_EFFORT, run, question);
    const search = checksDuty ? attackWithAllSources : attackWithoutDuty;
    return { type: "otherSeeds", data: attackWithOtherSeeds(run, { meter, effort, attack: search }) };
  }
  const data = attackRun(run, question, meter);
  return data && { type: "attack", data };
}

type Limits = { readonly meter: Observer; readonly effort: number };

const attackWithoutDuty = (run: Run, limits: Limits) => attack(run, { ...limits, checksDuty: false });

function attackWithAllSources(run: Run, limits: Limits): Attack | null {
  const rules = readRoundRules(run);
  const usual = rules === null ? attack(run, limits) : attackRepair(run, rules, limits);
  return usual && continueWithLongDelays(usual, run, limits);
}

function attackRun(run: Run, question: AttackQuestion, meter: Meter): Attack | null {
  const { checksDuty } = question;
  if (checksDuty && run.protocol.picture?.checks !== undefined) return attackSceneWithChecks(run, meter);
  let isRandom = hasDrawn(run);
  const observer: Observer = {
    spend: (...progress) => meter.spend(...progress),
    onRun(played) {
      if (hasDrawn(played)) isRandom = true;
    },
  };
  const usual = attackWithOwnSeed(run, question, observer);
  const attacked = usual && checksDuty ? continueWithLongDelays(usual, run, { meter: observer }) : usual;
  return attacked?.kind === "survived" && isRandom ? { ...attacked, hasDrawn: true } : attacked;
}

function attackWithOwnSeed(run: Run, question: AttackQuestion, meter: Observer): Attack | null {
  const { checksDuty, prefersSolution } = question;
  const rules = checksDuty ? readRoundRules(run) : null;
  if (rules !== null) return attackRepair(run, rules, { meter });
  const solved = prefersSolution ? playSolution(run, meter) : null;
  if (solved !== null) return solved;
  const effort = divideEffort(USUAL_EFFORT, run, question);
  return attack(run, { meter, checksDuty, effort });
}

/** If an exercise decides the round, a long search would only keep the reader from it. */
function divideEffort(effort: number, run: Run, { checksDuty, searches }: AttackQuestion): number {
  const total = checksDuty && leadsToExercise(run) ? effort / 10 : effort;
  return total / searches;
}

function leadsToExercise({ protocol }: Run): boolean {
  const goal = protocol.picture?.goal;
  return typeof goal === "object" && goal.repair?.exercise !== undefined;
}

function playSolution(run: Run, meter: Meter): Attack | null {
  const game = createGame(run, waiveBudget(meter));
  const { position, script } = followScript(game, goalOf(game.start)?.solution ?? []);
  return outcomeOf(position) === "won" ? { kind: "won", turns: position.turns, script } : null;
}
