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

/** A meter that may also want to see each run of a table. */
export type Observer = Meter & { readonly onRun?: ((run: Run) => void) | undefined };

/** As much of a run as a page gets. */
const limits = { limit: 100_000, size: 2_000_000 };

export function tableFor(run: Run, meter?: Observer): Table {
  const start = startOf(stagingOf(executionOf(run, limits)));
  const after = (turns: readonly Turn[]) => {
    if (turns.length === 0) return start;
    const edits = editsOf(turns).map(({ edit }) => edit);
    const changed = untilException(() => fork(run, { at: 0, edits }, meter));
    meter?.onRun?.(changed);
    return positionOf(start.original, turns, {
      execution: executionOf(changed, limits),
      thrown: thrownIn(changed),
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

/** The message of the exception that has ended a run. */
export function thrownIn({ exception }: Run): string | undefined {
  return exception?.error instanceof Mistake ? exception.error.message : exception?.text;
}

/** If a handler throws, the result is the run up to the exception. */
export function untilException(simulation: () => Run): Run {
  try {
    return simulation();
  } catch (error) {
    const stopped = runOf(error);
    if (stopped === null) throw error;
    return stopped;
  }
}
