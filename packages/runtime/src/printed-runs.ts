import type { RunEvents } from "./library.ts";
import type { Prints } from "./result.ts";

/** Remembers how much of each run is among a cell's console lines, so that its picture adds only the rest. */
export function openPrintedRuns(runEvents: RunEvents | undefined) {
  const runs = new WeakMap<object, { readonly run: number; lines: number; lastEvent: number }>();
  let count = 0;
  return {
    /** Counts a line, and returns the number of its run. */
    add(trace: object | null, event: number): number | null {
      if (trace === null) return null;
      const { run, lines } = runs.get(trace) ?? { run: count++, lines: 0 };
      runs.set(trace, { run, lines: lines + 1, lastEvent: event });
      return run;
    },
    /** The fields that the picture of a value gets. */
    fieldsOf(value: unknown): { run?: number; prints?: Prints } {
      const printed = runEvents?.printsOf(value);
      if (!printed) return {};
      const known = runs.get(printed.trace);
      if (known === undefined) return { prints: printed.repeat() };
      const missing = printed.count - known.lines;
      const lines =
        missing === 0 ? [] : printed.repeat().lines.filter(({ event = -1 }) => event > known.lastEvent);
      return {
        run: known.run,
        ...(lines.length > 0 && { prints: { lines, omitted: missing - lines.length } }),
      };
    },
  };
}
