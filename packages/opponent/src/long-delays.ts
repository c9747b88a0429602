/** Attacks a repair with the delays that are longer than those of the menus, up to the goal's `longestDelayMs`. */
import type { Run } from "@lightcone/simulation";
import { listAllowedMoves } from "./allowed-moves.ts";
import { type Attack, continueCount, countSearchedPlays, getSearchDepth } from "./attack.ts";
import type { Observer } from "./game.ts";
import { attackRepair } from "./round.ts";
import { type Plan, resolveGoal } from "./round-rules.ts";
import type { OpponentMove } from "./schedule-move.ts";

/** The limit of the work for one run, in events. This search can only refute, so it need not finish. */
const LONG_DELAYS_EFFORT = 60_000;

type Options = { readonly meter: Observer; readonly effort?: number | undefined };

/** The result of the usual search, unless a long delay refutes code that has survived it. */
export function continueWithLongDelays(usual: Attack, run: Run, { meter, effort }: Options): Attack {
  if (usual.kind !== "survived") return usual;
  const long = attackWithLongDelays(run, { meter: continueCount(meter, countSearchedPlays(usual)), effort });
  if (long === null) return usual;
  if (long.kind !== "survived") return long;
  const { buttons, everything } = usual.tried;
  return {
    ...usual,
    tried: { buttons, everything: { ...everything, plays: everything.plays + countSearchedPlays(long) } },
  };
}

/** Null if the goal allows no such delays. A repair may give up after one, so it has no duties here. */
export function attackWithLongDelays(
  run: Run,
  { meter, effort = LONG_DELAYS_EFFORT }: Options,
): Attack | null {
  const given = resolveGoal(run);
  const forMs = given?.faults?.longestDelayMs;
  if (given === undefined || forMs === undefined) return null;
  const { duty: _duty, solution: _solution, ...goal } = given;
  const usual = listAllowedMoves(run, goal);
  const long = listAllowedMoves(run, goal, { hasButtons: false })
    .filter(({ actions }) => actions[0]!.kind === "delay")
    .map(({ name, actions }) => ({ name, actions: [{ ...actions[0]!, forMs }], isLong: true }));
  const rules = {
    goal,
    plans: planLongDelays(usual, long, getSearchDepth(given)),
    always: [],
    scripted: [],
    hasChecks: run.protocol.picture?.checks !== undefined,
    listsAttacks: false,
    countsOnlyFirstCheck: true,
  };
  return attackRepair(run, rules, { meter, effort });
}

/** One plan for each turn at which the first long delay can come. */
function planLongDelays(
  usual: readonly OpponentMove[],
  long: readonly OpponentMove[],
  moves: number,
): Plan[] {
  const any = [...long, ...usual];
  return Array.from({ length: moves }, (_, before) => [
    ...Array.from({ length: before }, () => usual),
    long,
    ...Array.from({ length: moves - before - 1 }, () => any),
  ]);
}
