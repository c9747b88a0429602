/** Judges a repair by the attacks and the duties of its second round. */
import { goalOf, horizonOf, movesIn, outcomeOf, type Position } from "@lightcone/diagrams/game";
import type { Run } from "@lightcone/simulation";
import { type Attack, type AttackOptions, type Defeat, progressOf, type Survival } from "./attack.ts";
import { neglectOf } from "./duty.ts";
import { failedChecks, failedDuty, RoundPlays } from "./round-plays.ts";
import type { RoundRules } from "./round-rules.ts";
import { limitReachedBy } from "./run-limits.ts";
import { follow } from "./script.ts";
import { type Observer, tableFor } from "./table.ts";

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
  const round = new Round(run, rules, progress);
  const unprovoked = round.unprovoked();
  if (unprovoked !== null) return unprovoked;
  let neglect: Defeat | null = null;
  let limit = effort;
  for (const defeat of round.trials(beginsWithDuties)) {
    plays = round.plays;
    if (defeat !== null && defeat.kind !== "idle") return defeat;
    neglect ??= defeat;
    if (neglect !== null) limit = Math.min(limit, round.spent + EFFORT_FOR_A_WIN);
    if (round.spent > limit) break;
  }
  return neglect ?? round.survival(round.spent <= effort, effort);
}

/** The plays that a repair must survive in one run. The caller decides when to stop. */
export class Round {
  /** The number of attacks so far. */
  plays = 0;
  private hasTriedSolution = false;
  private readonly run: Run;
  private readonly rules: RoundRules;
  private readonly meter: Observer;
  private readonly played: RoundPlays;

  /** @param isCoarse whether to strike only the first of the events that look alike */
  constructor(run: Run, rules: RoundRules, meter: Observer, isCoarse = false) {
    this.run = run;
    this.rules = rules;
    this.meter = meter;
    this.played = new RoundPlays(run, rules, meter, isCoarse);
  }

  /** The work so far, in events. */
  get spent(): number {
    return this.played.spent;
  }

  get hasTrials(): boolean {
    return this.rules.plans.length > 0 || this.rules.goal.duty !== undefined;
  }

  /** A guess at the work of all trials, in events. */
  estimate(): number {
    return this.played.estimate();
  }

  unprovoked(): Defeat | null {
    return this.defeatIn(this.played.after([]));
  }

  /** The result of each play. */
  *trials(beginsWithDuties = false): Generator<Defeat | null> {
    if (!this.hasTrials) return;
    const { listsAttacks } = this.rules;
    if (listsAttacks) yield this.solution();
    const neglect = neglectOf(this.run, this.meter);
    yield neglect && { kind: "idle", ...neglect };
    if (beginsWithDuties) yield* this.duties();
    for (const position of this.played.attacks()) {
      this.plays++;
      yield this.defeatIn(position);
    }
    if (!beginsWithDuties) yield* this.duties();
    // The attacks that checks imply include the moves of the solution, and may do with fewer.
    if (!listsAttacks && this.rules.goal.solution !== undefined) yield this.solution();
  }

  survival(isFinished: boolean, limit: number): Survival {
    const { goal, plans, always, scripted, hasChecks, listsAttacks } = this.rules;
    const impossible = isFinished && listsAttacks && this.played.impossibleMove();
    return {
      kind: "survived",
      tried: { buttons: { plays: 0, moves: 0 }, everything: { plays: this.plays, moves: 0 } },
      moves: Math.max(0, ...plans.map((plan) => plan.length)),
      isFinished,
      hasTriedSolution: this.hasTriedSolution,
      hasDuty: hasChecks || goal.duty !== undefined || always.length + scripted.length > 0,
      horizonMs: horizonOf(this.played.start) / 1_000,
      events: { spent: this.spent, limit },
      ...(impossible && { impossibleMove: impossible.name }),
    };
  }

  private defeatIn(position: Position): Defeat | null {
    const defeat = defeatIn(position);
    return defeat && this.rules.countsOnlyHarm ? harmIn(defeat) : defeat;
  }

  private solution(): Defeat | null {
    const table = tableFor(this.run, this.meter);
    const { position, script, problem } = follow(table, goalOf(table.start)?.solution ?? []);
    this.hasTriedSolution = problem === null && script.length > 0;
    return defeatIn(this.played.after(position.turns));
  }

  private *duties(): Generator<Defeat | null> {
    for (const scripted of this.rules.scripted) {
      const { position, isComplete } = this.played.scripted(scripted);
      yield defeatIn(position, isComplete ? failedDuty(position) : scripted.duty.text);
    }
  }
}

/** The part of a defeat that counts against the first check. */
function harmIn(defeat: Defeat): Defeat | null {
  const isHarm = defeat.kind === "won" || defeat.kind === "threw" || defeat.failedChecks?.includes(0);
  return isHarm ? { ...defeat, isOnlyHarm: true } : null;
}

function defeatIn(position: Position, duty = failedDuty(position)): Defeat | null {
  const { turns, execution, thrown } = position;
  const failed = failedChecks(position);
  const play = {
    turns,
    script: movesIn(turns).map(({ name, now }) => `${name} @${now.micros / 1_000}ms`),
    ...(failed.length > 0 && { failedChecks: failed, events: execution.total }),
  };
  const outcome = outcomeOf(position);
  const limit = limitReachedBy(execution);
  if (outcome !== "open" && outcome !== "out of moves")
    return { kind: outcome, ...play, ...(thrown && { thrown }), ...(limit && { limit }) };
  if (execution.appearance?.failedOptions?.includes("missed")) return { kind: "unjudged", ...play };
  return duty === undefined ? null : { kind: "idle", duty, ...play };
}
