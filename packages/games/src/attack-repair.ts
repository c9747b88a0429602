/** Judges edited code by the opponent's search of plays, and names the moves of its counterexample. */
import type { Attack, Survival } from "@lightcone/contract";
import { attackChecks, isClearer } from "@lightcone/opponent/plays/attack-checks";
import { attackRun } from "@lightcone/opponent/plays/attack-run";
import type { FollowSolution } from "@lightcone/opponent/plays/attacks";
import { Demands } from "@lightcone/opponent/plays/demands";
import { readLongDelayRules } from "@lightcone/opponent/plays/long-delays";
import { continueCount, countSearchedPlays, waiveBudget } from "@lightcone/opponent/plays/meters";
import type { Observer } from "@lightcone/opponent/plays/play";
import type { RoundRules } from "@lightcone/opponent/plays/round-rules";
import type { Meter, Run } from "@lightcone/simulation";
import { goalOf } from "./rules/position.ts";
import type { AttackOptions } from "./attack.ts";
import { checkDuty, getDuty } from "./duty.ts";
import { createGame } from "./game.ts";
import { findRefutedRun, nameCounterexample } from "./name-turns.ts";
import { followScript } from "./script.ts";

/** The limits of the work, in events. */
const EFFORT = {
  round: 2_000_000,
  /** A win teaches more than a failed duty, so the search still looks for one. */
  afterFailedDuty: 40_000,
  /** This search can only refute, so it need not finish. */
  longDelays: 60_000,
};

export const followSolution: FollowSolution = (run, meter) => {
  const game = createGame(run, meter);
  const { position, script, problem } = followScript(game, goalOf(game.start)?.solution ?? []);
  return { turns: position.turns, isComplete: problem === null && script.length > 0 };
};

/** The page shows one play: the shortest, and among those the one that breaks the earliest check. */
export function attackSceneWithChecks(run: Run, meter: Meter): Attack {
  const { runs, counterexamples, survival } = attackChecks(run, meter, { followSolution });
  const found = counterexamples.filter((one) => one !== undefined);
  if (found.length === 0) return findFailedDutyInAny(runs, survival, meter) ?? survival;
  const clearest = found.reduce((best, one) => (isClearer(one, best) ? one : best));
  return nameCounterexample(runs, clearest, meter);
}

/** Judges a repair by the attacks of its second round. */
export function attackRepair(
  run: Run,
  rules: RoundRules,
  { meter = { spend() {} }, effort = EFFORT.round }: Pick<AttackOptions, "meter" | "effort"> = {},
): Attack {
  const failedDuty = rules.goal.duty === undefined ? null : findFailedDuty(run, meter);
  const limit = failedDuty === null ? effort : Math.min(effort, EFFORT.afterFailedDuty);
  const result = attackRun(run, rules, { meter, effort: limit, followSolution });
  return result.kind === "survived" ? (failedDuty ?? result) : nameCounterexample([run], result, meter);
}

/** The result of the usual search, unless a long delay refutes code that has survived it. */
export function continueWithLongDelays(
  usual: Attack,
  run: Run,
  { meter, effort = EFFORT.longDelays }: { readonly meter: Observer; readonly effort?: number | undefined },
): Attack {
  if (usual.kind !== "survived") return usual;
  const rules = readLongDelayRules(run, new Demands());
  if (rules === null) return usual;
  const long = attackRepair(run, rules, { meter: continueCount(meter, countSearchedPlays(usual)), effort });
  if (long.kind !== "survived") return long;
  const { buttons, everything } = usual.tried;
  return {
    ...usual,
    tried: { buttons, everything: { ...everything, plays: everything.plays + countSearchedPlays(long) } },
  };
}

/** In the scene's own run, in its cases, and with the other random numbers that the code has survived. */
function findFailedDutyInAny(
  runs: readonly Run[],
  { otherSeeds = 0 }: Survival,
  meter: Meter,
): Attack | null {
  if (getDuty(runs[0]!) === undefined) return null;
  const cases = runs.slice(1).map((_, index) => ({ case: index }));
  const seeds = Array.from({ length: otherSeeds }, (_, index) => ({ choiceSeed: index + 1 }));
  for (const where of [{}, ...cases, ...seeds]) {
    const failure = findFailedDuty(findRefutedRun(runs, where, meter), meter);
    if (failure !== null) return { ...failure, ...where };
  }
  return null;
}

function findFailedDuty(run: Run, meter: Observer): Attack | null {
  const failure = checkDuty(run, { ...waiveBudget(meter), onRun: meter.onRun });
  return failure && { kind: "idle", ...failure };
}
