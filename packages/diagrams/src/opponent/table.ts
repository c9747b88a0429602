/** Plays a game without a page: the rules, joined with the simulator. */
import { executionOf, fork, type Meter, Mistake, type Run, runOf } from "@lightcone/simulation";
import type { Offer } from "../game/offers.ts";
import { editsOf, type Position, positionOf, startOf } from "../game/position.ts";
import { objectionTo, turnsAfter } from "../game/timing.ts";
import { stagingOf } from "../scene/staging.ts";
import type { Turn } from "../scene/story/change.ts";

export type Table = {
  readonly start: Position;
  /** The position after turns that `move` has accepted before. */
  after(turns: readonly Turn[]): Position;
  /** The position after one more move, or the reason why it is refused. */
  move(position: Position, offer: Offer): Position | string;
};

/** As much of a run as a page gets. */
const limits = { limit: 100_000, size: 2_000_000 };

export function tableFor(run: Run, meter?: Meter): Table {
  const start = startOf(stagingOf(executionOf(run, limits)));
  const after = (turns: readonly Turn[]) => {
    if (turns.length === 0) return start;
    const changed = forked(run, turns, meter);
    const { error, text } = changed.exception ?? {};
    return positionOf(start.original, turns, {
      execution: executionOf(changed, limits),
      thrown: error instanceof Mistake ? error.message : text,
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

/** A move that makes a handler throw gives the run up to the exception. */
function forked(run: Run, turns: readonly Turn[], meter: Meter | undefined): Run {
  try {
    return fork(run, { at: 0, edits: editsOf(turns).map(({ edit }) => edit) }, meter);
  } catch (error) {
    const stopped = runOf(error);
    if (stopped === null) throw error;
    return stopped;
  }
}
