import { endOf } from "@lightcone/simulation/parts";
import type { Layout } from "../space-time/layout.ts";
import { rankAt } from "../space-time/moment.ts";

/** A time in microseconds, and the last event that has happened. Several events can have the same time. */
export type Instant = { readonly micros: number; readonly event: number };

/** The first and the last time of a run, which must have an event. */
export const spanOf = ({ execution, timetable }: Layout) => ({
  start: execution.events[timetable.order[0]!]!.at,
  end: endOf(execution),
});

/** The instant after all events up to a time, which is moved into the run if necessary. */
export function instantAt(layout: Layout, time: number): Instant {
  const { start, end } = spanOf(layout);
  const micros = Math.max(start, Math.min(end, time));
  return { micros, event: layout.timetable.order[rankAt(layout, micros)]! };
}

export const instantAfter = ({ execution }: Layout, event: number): Instant => ({
  micros: execution.events[event]!.at,
  event,
});
