/** Attacks code that draws random numbers again with other ones. The model keeps the seed that the author has chosen for the scene. */
import { type Meter, Mistake, replay, type Run } from "@lightcone/simulation";
import { untilException } from "@lightcone/simulation/parts";
import { type Attack, attack, type AttackOptions, type Defeat } from "./attack.ts";
import { costOfRun } from "./plays.ts";
import { roundRulesOf } from "./round-rules.ts";
import { attackRepair } from "./round.ts";
import { type Observer, thrownIn } from "./table.ts";

export type SeedsResult =
  | (Defeat & { readonly choiceSeed: number })
  | { readonly kind: "unrefuted"; readonly seeds: number };

/** The limit of the work for all seeds, in events. */
export const SEEDS_EFFORT = 120_000;

/** Each pass gets an equal share of the effort. A rare coincidence needs many seeds, and a long attack needs much work for each. */
const SEEDS_BY_PASS = [100, 5];

type Options = { readonly meter: Meter; readonly checksDuty: boolean; readonly effort: number };

export function attackWithOtherSeeds(run: Run, { meter, checksDuty, effort }: Options): SeedsResult {
  const ownSeed = run.options.choiceSeed ?? run.options.seed;
  const share = effort / SEEDS_BY_PASS.length;
  let choiceSeed = 0;
  let tried = 0;
  let spent = 0;
  let plays = 0;
  const observer = {
    spend: () => meter.spend(0, undefined, plays),
    onRun({ metrics }: Run) {
      plays++;
      spent += costOfRun(metrics.events);
    },
  } satisfies Observer;
  for (const [pass, seeds] of SEEDS_BY_PASS.entries())
    for (let count = 0; count < seeds && spent < share * (pass + 1); count++) {
      choiceSeed += choiceSeed + 1 === ownSeed ? 2 : 1;
      const result = attackWith(choiceSeed, run, { meter: observer, checksDuty, effort: share / seeds });
      if (result === null || result.kind === "unjudged") continue;
      if (result.kind !== "survived") return { ...result, choiceSeed };
      tried++;
    }
  return { kind: "unrefuted", seeds: tried };
}

/** Null if the model forbids the scene's own faults in this run. */
function attackWith(choiceSeed: number, original: Run, options: AttackOptions): Attack | null {
  try {
    const run = untilException(() => replay(original, { choiceSeed }, options.meter));
    options.meter?.onRun?.(run);
    const thrown = thrownIn(run);
    if (thrown !== undefined) return { kind: "threw", turns: [], script: [], thrown };
    const rules = options.checksDuty ? roundRulesOf(run) : null;
    return rules === null
      ? attack(run, options)
      : attackRepair(run, rules, { ...options, beginsWithDuties: true });
  } catch (error) {
    if (error instanceof Mistake) return null;
    throw error;
  }
}
