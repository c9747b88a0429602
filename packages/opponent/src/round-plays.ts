/** Plays the attacks of a second round, and counts their events. */
import {
  endOfFault,
  horizonOf,
  movesIn,
  objectionTo,
  outcomeOf,
  type Position,
  type Turn,
} from "@lightcone/diagrams/game";
import { Mistake, type Run } from "@lightcone/simulation";
import { isLive, type StoredMove } from "@lightcone/simulation/parts";
import { costOf, costOfRun } from "./plays.ts";
import type { Duty, Plan, RoundRules } from "./round-rules.ts";
import { type Patience, settle } from "./settle.ts";
import { shorterStrikes, type Strike, strikesOf } from "./strikes.ts";
import { type Observer, type Table, tableFor } from "./table.ts";

/** The events for which a run may go on. A play is "plain" if each move waits for the one before it. Those are few, so they get more. */
export const PATIENCE = {
  plain: { events: 3_000, eventsForTimeout: 20_000 },
  other: { events: 100, eventsForTimeout: 100 },
  /** Checks are about the end of a run, so a timer that is still to fire gets its turn. */
  checked: { events: 100, eventsForTimeout: 3_000 },
};

/** A play in the queue, with the remaining turns of the plans that begin with it. */
type Branch = { readonly turns: readonly Turn[]; readonly plans: readonly Plan[]; readonly isPlain: boolean };

/** The text of the first duty or check that a position of `RoundPlays` fails. */
export function failedDuty({ execution: { appearance } }: Position): string | undefined {
  return appearance?.goal?.missed ?? appearance?.checks?.find(({ failure }) => failure)?.failure?.says;
}

/** The places of the checks that fail. */
export const failedChecks = ({ execution }: Position): number[] =>
  (execution.appearance?.checks ?? []).flatMap(({ failure }, place) => (failure ? place : []));

export class RoundPlays {
  /** The work so far, in events. */
  spent = 0;
  private readonly run: Run;
  private readonly rules: RoundRules;
  private readonly meter: Observer;
  private readonly hasClocks: boolean;
  private readonly isCoarse: boolean;
  /** For the plays that are not plain. */
  private readonly patience: Patience;
  /** Whether a run may end once it is steady. Only failed checks get a second, longer look. */
  private readonly endsWhenSteady: boolean;
  private viewedTable: Table | undefined;
  private readonly judged: Table;
  /** For each turn of a plan that the search has reached, the moves that it could make there. */
  private readonly made = new Map<Plan[number], Set<StoredMove>>();

  constructor(run: Run, rules: RoundRules, meter: Observer, isCoarse = false) {
    this.run = run.drawn({ narrate: () => undefined, moves: {} });
    this.isCoarse = isCoarse;
    this.patience = rules.hasChecks ? PATIENCE.checked : PATIENCE.other;
    this.rules = rules;
    this.meter = meter;
    this.hasClocks = run.options.model.clocks.kind !== "none";
    const hasOnlyChecks = rules.hasChecks && rules.goal.atEnd === undefined && rules.always.length === 0;
    this.endsWhenSteady = hasOnlyChecks && isLive(run.protocol);
    this.judged = this.judgingTable(rules.always);
  }

  /** The run without a move. */
  get start(): Position {
    return this.judged.start;
  }

  /** A move needs the labels, and may choose its node by a role, which needs the views. Verdicts need neither. */
  private get viewed(): Table {
    this.viewedTable ??= this.countingTable(this.run);
    return this.viewedTable;
  }

  /** The outcome of these turns. */
  after(turns: readonly Turn[], patience = PATIENCE.plain): Position {
    const { hasClocks, endsWhenSteady } = this;
    const short = this.judged.after(turns);
    const long = settle(this.judged, short, patience, { hasClocks, endsWhenSteady });
    if (failedChecks(long).length > 0) return this.confirmed(short, long);
    // If a run never ends, its beginning shows a failure in fewer steps.
    const bothFail = failedDuty(long) !== undefined && failedDuty(short) !== undefined;
    return bothFail && long.execution.total >= patience.events ? short : long;
  }

  /** The outcome of a duty's own play. It is not complete if a move was impossible. */
  scripted({ duty, moves }: RoundRules["scripted"][number]): { position: Position; isComplete: boolean } {
    let { turns } = this.after([]);
    for (const move of moves) {
      const [next] = this.outcomesOf(this.viewed.after(turns), move, true);
      if (next === undefined) break;
      turns = next.turns;
      if (outcomeOf(next) === "won") break;
    }
    const table = this.judgingTable([duty, ...this.rules.always]);
    return { position: table.after(turns), isComplete: movesIn(turns).length === moves.length };
  }

  /** The outcome after each move of each attack, those with fewer moves first. */
  *attacks(): Generator<Position> {
    const queue: Branch[] = [{ turns: this.after([]).turns, plans: this.rules.plans, isPlain: true }];
    for (const branch of queue) {
      const position = this.viewed.after(branch.turns);
      for (const [choices] of branch.plans) if (!this.made.has(choices!)) this.made.set(choices!, new Set());
      for (const move of new Set(branch.plans.flatMap((plan) => plan[0]!))) {
        const fitting = branch.plans.filter((plan) => plan[0]!.includes(move));
        const plans = fitting.filter((plan) => plan.length > 1).map((plan) => plan.slice(1));
        let { isPlain } = branch;
        for (const next of this.outcomesOf(position, move, isPlain)) {
          for (const [choices] of fitting) this.made.get(choices!)!.add(move);
          yield next;
          if (plans.length > 0) queue.push({ turns: next.turns, plans, isPlain });
          isPlain = false;
        }
      }
    }
  }

  /** A guess at the work of all attacks, from the ways to make a first move. Each later move has fewer moments left. */
  estimate(): number {
    const { hasClocks, isCoarse } = this;
    const { plans } = this.rules;
    if (plans.length === 0) return 0;
    const { start } = this.viewed;
    const ways = [...new Set(plans.flat(2))].flatMap((move) => [
      ...strikesOf(start, move, { hasClocks, isCoarse }),
    ]);
    const playsOf = (plan: Plan) => plan.reduce((plays, _, turn) => (plays * ways.length) / (turn + 1), 1);
    return costOfRun(start.execution.total) * Math.max(0, ...plans.map(playsOf));
  }

  /** After all attacks: a move that was never possible, or at which a whole plan ended. A plan may run out of messages to strike. */
  impossibleMove(): StoredMove | undefined {
    const anywhere = new Set([...this.made.values()].flatMap((moves) => [...moves]));
    const needsMessage = ({ actions }: StoredMove) =>
      actions.some(({ kind }) => kind === "lose" || kind === "delay");
    return [...this.made].flatMap(([choices, moves]) =>
      choices.filter((move) => !anywhere.has(move) || (moves.size === 0 && !needsMessage(move))),
    )[0];
  }

  /** A check may fail only because the run was cut off, so a failure gets all the time that any play gets. */
  private confirmed(short: Position, failing: Position): Position {
    const long = settle(this.judged, failing, PATIENCE.plain, { hasClocks: this.hasClocks });
    const isEndless = long.execution.total >= PATIENCE.plain.events;
    return isEndless && failedChecks(short).join() === failedChecks(long).join() ? short : long;
  }

  private *outcomesOf(position: Position, move: StoredMove, isPlain: boolean): Generator<Position> {
    let patience = isPlain ? PATIENCE.plain : this.patience;
    const { hasClocks, isCoarse } = this;
    for (const way of strikesOf(position, move, { hasClocks, isCoarse })) {
      const longest = this.struck(position, way.strike, patience);
      if (longest === null) continue;
      yield longest;
      patience = this.patience;
      for (const shorter of shorterStrikes(way, longest.execution, isCoarse)) {
        const next = this.struck(position, shorter, patience);
        if (next !== null) yield next;
      }
    }
  }

  /** Null if the model forbids the strike, or if it would change the past. */
  private struck(position: Position, strike: Strike, patience: Patience): Position | null {
    const earlier = movesIn(position.turns);
    const ends = [...earlier, strike].flatMap(({ now, edits }) =>
      edits.map((edit) => endOfFault(position.execution, now, edit)),
    );
    // Checks are about the whole scene, whose own requests and faults may come after the horizon of a move.
    const least = this.rules.hasChecks ? this.start.execution.endedAt : 0;
    const until = Math.max(least, Math.max(...ends) + horizonOf(this.start));
    try {
      const next = this.after([...earlier, { ...strike, until }], patience);
      return objectionTo(position, strike.now, next.execution) === null ? next : null;
    } catch (error) {
      if (error instanceof Mistake) return null;
      throw error;
    }
  }

  /** One pass judges both the goal and the duties, because `missed` names the duty that fails. */
  private judgingTable(duties: readonly Duty[]): Table {
    const missed: RoundRules["goal"]["missed"] = (end) => duties.find((duty) => !duty.atEnd(end))?.text;
    const { repair: _repair, ...goal } = this.rules.goal;
    return this.countingTable(
      this.run.drawn({ view: () => ({}), label: () => "", goal: { ...goal, missed } }),
    );
  }

  private countingTable(run: Run): Table {
    const table = tableFor(run, this.meter);
    const after = (turns: readonly Turn[]) => {
      const position = table.after(turns);
      this.spent += costOf({ position, script: [] });
      return position;
    };
    return { ...table, after };
  }
}
