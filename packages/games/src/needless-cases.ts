/** Tells `lightcone check` whether a wrong answer still needs one of the written cases. */
import type { AnswerData } from "@lightcone/contract";
import type { Meter, Run } from "@lightcone/simulation";
import { casesOf, listChecks, writtenCases } from "@lightcone/simulation/parts";
import { attackChecks } from "@lightcone/opponent/plays/attack-checks";
import { divideBudget } from "@lightcone/opponent/budget";
import { waiveBudget } from "@lightcone/opponent/plays/meters";
import { requireGradableScene } from "@lightcone/opponent/gradable-scene";
import { attackWithScenarios } from "@lightcone/opponent/scenarios/attack-scenarios";
import { readScene } from "@lightcone/opponent/scenarios/stage";
import { followSolution } from "./attack-repair.ts";

/** Scenarios replace a case only if they find its mistake under each of these seeds, and within this share of their budget. */
const RELIABLE = { seeds: [1, 2, 3], effort: 0.5 };

export function answerCases([shown]: readonly Run[], given: Meter): AnswerData["cases"] {
  const run = requireGradableScene(shown);
  const meter = waiveBudget(given);
  const cases = casesOf(run);
  const isRefuted = (scene: Run) =>
    attackChecks(scene, meter, { followSolution }).counterexamples.some(Boolean);
  const failsInOwnRun = isRefuted(run.drawn({ cases: {} }));
  const names = writtenCases(run.protocol.picture).map(({ name }) => name);
  const refuting = names.filter((_, place) => isRefuted(cases[place]!));
  const failsWithout =
    failsInOwnRun ||
    refuting.length === 0 ||
    RELIABLE.seeds.every((seed) => failsInScenarios(run, seed, given));
  return { refuting, failsWithout };
}

function failsInScenarios(run: Run, seed: number, meter: Meter): boolean {
  const scene = readScene(run)!;
  const { failures } = attackWithScenarios(scene, {
    effort: divideBudget(scene, RELIABLE.effort).scenarios,
    effortAfterFailure: 0,
    isBroken: listChecks(run.protocol.picture!.checks!).map(() => false),
    numbers: meter.describeAnswer?.().numbers ?? [],
    meter,
    seed,
  });
  return failures.some(Boolean);
}
