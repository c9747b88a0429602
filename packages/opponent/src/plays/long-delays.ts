/** The attacks with delays that are longer than those of the menus, as far as the model and the goal allow them. */
import type { Run } from "@lightcone/simulation";
import { listAllowedMoves } from "./allowed-moves.ts";
import type { Demands } from "./demands.ts";
import type { OpponentMove } from "./play.ts";
import { getSearchDepth, type Plan, resolveGoal, type RoundRules } from "./round-rules.ts";

export const USUAL_LONGEST_DELAY_MS = 600_000;

/** Code that polls while it waits makes the run with the longest delay too large, so this one comes first. */
const SHORTER_DELAY_MS = 10_000;

/** No delay is longer than the fairness bound of the model. */
export function limitByFairness(delayMs: number, { options }: Run): number {
  const { timing } = options.model;
  return timing.kind === "asynchronous" ? Math.min(delayMs, timing.fairMs) : delayMs;
}

/** Null if there are no such delays. A repair may give up after one, so it has no duty here. */
export function readLongDelayRules(run: Run, demands: Demands): RoundRules | null {
  const given = resolveGoal(run);
  // Without a baseline, only the author knows whether any code can survive them.
  const wantedMs =
    given?.faults?.longestDelayMs ?? (demands.hasBaseline ? USUAL_LONGEST_DELAY_MS : undefined);
  if (given === undefined || wantedMs === undefined) return null;
  const limitMs = limitByFairness(wantedMs, run);
  const { duty: _duty, solution: _solution, ...goal } = given;
  const delays = listAllowedMoves(run, goal, { hasButtons: false }).filter(
    ({ actions }) => actions[0]!.kind === "delay",
  );
  if (delays.length === 0) return null;
  const lengths = limitMs > SHORTER_DELAY_MS ? [SHORTER_DELAY_MS, limitMs] : [limitMs];
  const long = lengths.flatMap((forMs, place) =>
    delays.map(({ actions }) => ({
      actions: [{ ...actions[0]!, forMs }],
      aboveMs: lengths[place - 1] ?? 0,
    })),
  );
  return {
    goal,
    plans: planLongDelays(listAllowedMoves(run, goal), long, getSearchDepth(given)),
    hasChecks: run.protocol.picture?.checks !== undefined,
    listsAttacks: false,
    hasLongDelays: true,
    demands,
  };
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
