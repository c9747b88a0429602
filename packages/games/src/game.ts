/** Plays a game without a page: the rules, joined with the simulator. */
import type { Turn } from "@lightcone/diagrams/game";
import { stagingOf } from "@lightcone/diagrams/scene";
import { applyTurns, exportExecution, getErrorMessage, type Observer } from "@lightcone/opponent/plays/play";
import { Mistake, type Run } from "@lightcone/simulation";
import { objectionTo, turnsAfter } from "./rules/timing.ts";
import type { Offer } from "./rules/offers.ts";
import { type Position, positionOf, startOf } from "./rules/position.ts";

/** The starting position of a game, and the functions that simulate its moves. */
export type Game = {
  readonly start: Position;
  /** The position after turns that `move` has accepted before. */
  after(turns: readonly Turn[]): Position;
  /** The position after one more move, or the reason why it is refused. */
  move(position: Position, offer: Offer): Position | string;
};

export function createGame(run: Run, meter?: Observer): Game {
  const start = startOf(stagingOf(exportExecution(run)));
  const after = (turns: readonly Turn[]) => {
    if (turns.length === 0) return start;
    const changed = applyTurns(run, turns, meter);
    meter?.onRun?.(changed);
    return positionOf(start.original, turns, {
      execution: exportExecution(changed),
      thrown: getErrorMessage(changed),
    });
  };
  return {
    start,
    after,
    move(position, offer) {
      if (offer.reason !== null) return offer.reason;
      try {
        const next = after(turnsAfter(position, offer));
        return objectionTo(position, offer.now, next.execution) ?? next;
      } catch (error) {
        if (error instanceof Mistake) return error.message;
        throw error;
      }
    },
  };
}
