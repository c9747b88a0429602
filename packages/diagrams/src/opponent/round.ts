/** Judges a repair by the attacks and the duties of its second round. */
import type { Run } from "@lightcone/simulation";
import { outcomeOf, type Position } from "../game/position.ts";
import { horizonOf } from "../game/timing.ts";
import { movesIn } from "../scene/story/change.ts";
import { type Attack, type AttackOptions, type Defeat, progressOf } from "./attack.ts";
import { neglectOf } from "./duty.ts";
import { failedDuty, RoundPlays } from "./round-plays.ts";
import type { RoundRules } from "./round-rules.ts";
import { follow } from "./script.ts";
import { tableFor } from "./table.ts";

/** The limit of the work, in events. */
const ROUND_EFFORT = 2_000_000;

/** A win teaches more than a failed duty, so the search goes on for this many events after one. */
const EFFORT_FOR_A_WIN = 40_000;

type RoundOptions = Pick<AttackOptions, "meter" | "effort"> & {
  /** For a search that is too short to get through the attacks, which otherwise come first. */
  readonly beginsWithDuties?: boolean;
};

export function attackRepair(
  run: Run,
  rules: RoundRules,
  { meter, effort = ROUND_EFFORT, beginsWithDuties = false }: RoundOptions = {},
): Attack {
  let plays = 0;
  const progress = progressOf(meter, () => plays);
  const round = new RoundPlays(run, rules, progress);
  const table = tableFor(run, progress);
  const unprovoked = defeatIn(round.after([]));
  if (unprovoked !== null) return unprovoked;
  const solved = follow(table, rules.goal.solution ?? []);

  function* trials(): Generator<Defeat | null> {
    yield defeatIn(round.after(solved.position.turns));
    const neglect = neglectOf(run, progress);
    yield neglect && { kind: "idle", ...neglect };
    if (beginsWithDuties) yield* duties();
    for (const position of round.attacks()) {
      plays++;
      yield defeatIn(position);
    }
    if (!beginsWithDuties) yield* duties();
  }

  function* duties(): Generator<Defeat | null> {
    for (const scripted of rules.scripted) {
      const { position, isComplete } = round.scripted(scripted);
      yield defeatIn(position, isComplete ? failedDuty(position) : scripted.duty.text);
    }
  }

  let neglect: Defeat | null = null;
  let limit = effort;
  for (const defeat of trials()) {
    if (defeat !== null && defeat.kind !== "idle") return defeat;
    neglect ??= defeat;
    if (neglect !== null) limit = Math.min(limit, round.spent + EFFORT_FOR_A_WIN);
    if (round.spent > limit) break;
  }
  if (neglect !== null) return neglect;
  const isFinished = round.spent <= effort;
  const impossible = isFinished && round.impossibleMove();
  return {
    kind: "survived",
    tried: { buttons: { plays: 0, moves: 0 }, everything: { plays, moves: 0 } },
    moves: Math.max(...rules.plans.map((plan) => plan.length)),
    isFinished,
    hasTriedSolution: solved.problem === null && solved.script.length > 0,
    hasDuty: rules.goal.duty !== undefined || rules.always.length + rules.scripted.length > 0,
    horizonMs: horizonOf(table.start) / 1_000,
    events: { spent: round.spent, limit: effort },
    ...(impossible && { impossibleMove: impossible.name }),
  };
}

function defeatIn(position: Position, duty = failedDuty(position)): Defeat | null {
  const { turns, execution, thrown } = position;
  const play = { turns, script: movesIn(turns).map(({ name, now }) => `${name} @${now.micros / 1_000}ms`) };
  const outcome = outcomeOf(position);
  if (outcome !== "open" && outcome !== "out of moves")
    return { kind: outcome, ...play, ...(thrown && { thrown }) };
  if (execution.appearance?.failedOptions?.includes("missed")) return { kind: "unjudged", ...play };
  return duty === undefined ? null : { kind: "idle", duty, ...play };
}
