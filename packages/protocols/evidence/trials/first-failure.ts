import { shrink } from "@lightcone/checkers";
import { optionsOf, replay, type Run } from "@lightcone/simulation";
import type { Tagged } from "@lightcone/simulation/parts";
import type { Declaration } from "./declaration.ts";
import { runOf, whatBroke } from "./judge.ts";
import { trial } from "./trial.ts";

export type Seeds = {
  /** The first seed. Default 1. */
  readonly from?: number;
  readonly count: number;
  /** How many runs the shrinker may try. Default 2,000. */
  readonly shrinkLimit?: number;
};

/**
 * Runs trials for a range of seeds. Returns null if all pass; otherwise a description of the first failure: what broke,
 * the drawn setting, and the smallest run that breaks in the same way.
 */
export function firstFailure<Options, State, Message extends Tagged, Timer extends string>(
  declaration: Declaration<Options, State, Message, Timer>,
  { from = 1, count, shrinkLimit = 2_000 }: Seeds,
): string | null {
  for (let seed = from; seed < from + count; seed++) {
    const drawn = trial(declaration, seed);
    const brokenIn = (run: Run<State>) => whatBroke(declaration, run, drawn.answersWithinMs);
    const run = runOf(declaration, drawn);
    const what = brokenIn(run);
    if (what === null) continue;
    // The drawn options may name nodes, so the shrinker must keep them all.
    const isSame = (other: Run<State>) => other.nodes.length === run.nodes.length && brokenIn(other) === what;
    const { run: smallest, story } = shrink(replay(run), isSame, { limit: shrinkLimit });
    const { workload: _, ...options } = optionsOf(smallest);
    const head = `Seed ${seed} of ${declaration.name}: ${what}.\n${drawn.words()}`;
    return `${head}\n\nThe smallest run:\n${story}\n\n${JSON.stringify(options)}`;
  }
  return null;
}
