import type { Meter } from "./library.ts";

/** A meter that the runtime can read. */
export type Budget = Meter & {
  /** The number of events that may be spent. */
  readonly limit: number;
  /** The events spent so far, at most `limit`. */
  spent(): number;
  /** The first error that `spend` threw because the budget was used up, or null. */
  exhaustion(): Error | null;
  /** Ends the count. A promise of the cell can simulate nothing afterwards. */
  close(): void;
};

/** Called with the events spent so far. `Meter` explains `status` and `plays`. */
export type Progress = (events: number, status?: string, plays?: number) => void;

/** This subclass is created before any cell can replace `Error`. */
class OverBudget extends Error {}

/**
 * Counts simulated events against a budget. Once the budget is used up, every further `spend` throws. A cell can catch
 * the error, but it cannot continue simulating, and the run is still reported as over budget.
 */
export function openBudget(limit: number, onProgress: Progress): Budget {
  let events = 0;
  let first: Error | null = null;
  let isOpen = true;
  return {
    limit,
    spend(more, status, plays) {
      if (!isOpen) throw new OverBudget("The cell has ended, so a promise can no longer simulate anything.");
      events += more;
      if (events > limit) {
        events = limit;
        const error = new OverBudget("The budget of simulated events is used up.");
        first ??= error;
        throw error;
      }
      onProgress(events, status, plays);
    },
    left: () => limit - events,
    spent: () => events,
    exhaustion: () => first,
    close() {
      isOpen = false;
    },
  };
}
