/** Attacks one run until the first play refutes its code. */
import type { Survival } from "@lightcone/contract";
import type { Run } from "@lightcone/simulation";
import { Attacks, type FollowSolution } from "./attacks.ts";
import type { Refutation } from "./judge-play.ts";
import { reportProgress } from "./meters.ts";
import type { Observer } from "./play.ts";
import { Player } from "./player.ts";
import type { RoundRules } from "./round-rules.ts";

type Options = {
  readonly meter?: Observer | undefined;
  /** The limit of the work, in events. */
  readonly effort: number;
  readonly followSolution?: FollowSolution | undefined;
};

export function attackRun(
  run: Run,
  rules: RoundRules,
  { meter, effort, followSolution }: Options,
): Refutation | Survival {
  let plays = 0;
  const player = new Player(
    run,
    rules,
    reportProgress(meter, () => plays),
  );
  const attacks = new Attacks(player);
  const sources = [attacks.enumerate(), attacks.replaySolution(followSolution)];
  // The attacks that checks imply include the moves of the solution, and may do with fewer.
  if (rules.listsAttacks) sources.reverse();
  for (const source of [[player.plain], ...sources])
    for (const play of source) {
      plays = attacks.plays;
      const found = player.judge(play);
      if (found !== null) return found;
      if (player.spent > effort && play !== player.plain) return attacks.report(effort);
    }
  return attacks.report(effort);
}
