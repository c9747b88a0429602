import { linksOf } from "@lightcone/simulation/parts";
import type { Point } from "./drawing.ts";
import { place } from "./frame.ts";
import type { Layout } from "./layout.ts";
import { messagePathsOf } from "./message-paths.ts";
import { between } from "./obstacles.ts";
import { momentAt } from "./scale.ts";

/** The last event at or before a position along time, even if it is hidden; null before the first event. */
export function eventBy(layout: Layout, along: number): number | null {
  const micros = momentAt(layout.frame.scale, along) + 1e-3; // positions are rounded, but moments are whole numbers
  return layout.timetable.order[rankAt(layout, micros)] ?? null;
}

/** The place in time order of the last event at or before a time; -1 before the first event. */
export function rankAt({ timetable, execution }: Layout, micros: number): number {
  let low = 0;
  let high = timetable.order.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (execution.events[timetable.order[middle]!]!.at <= micros) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** The next shown event in time order, or the previous one if `way` is -1; null if there is none. */
export function stepFrom({ timetable, shows }: Layout, event: number | null, way: 1 | -1): number | null {
  let rank = event === null ? (way === 1 ? 0 : -1) : timetable.ranks[event]! + way;
  while (rank >= 0 && rank < timetable.order.length && !shows.event(timetable.order[rank]!)) rank += way;
  return timetable.order[rank] ?? null;
}

/** The last event of each node up to this event, in time order; null if the node had none. */
export function latestBy({ execution, timetable: { ranks } }: Layout, event: number): (number | null)[] {
  return linksOf(execution).byNode.map((own) => {
    let low = 0;
    let high = own.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (ranks[own[middle]!]! <= ranks[event]!) low = middle + 1;
      else high = middle;
    }
    return own[low - 1] ?? null;
  });
}

/** A message in transit at a moment, and its position. */
export type Traveler = { readonly envelope: number; readonly from: number; readonly at: Point };

/** The maximum number of messages in transit that are shown. More dots would be unreadable. */
const TRAVELERS = 120;

/** The messages in transit at a position along time. */
export function travelersAt(layout: Layout, along: number): Traveler[] {
  const { execution, frame, timetable, shows } = layout;
  const micros = momentAt(frame.scale, along);
  const envelopes = timetable.envelopes.meeting(micros, micros).filter(shows.envelope);
  return messagePathsOf(layout, envelopes.slice(0, TRAVELERS)).flatMap(({ envelope, points }) => {
    const next = points.findIndex((point) => point.along >= along);
    const from = points[next - 1];
    const to = points[next];
    if (from === undefined || to === undefined) return [];
    const share = (along - from.along) / (to.along - from.along || 1);
    const at = between(place(frame, from.along, from.across), place(frame, to.along, to.across), share);
    return { envelope, from: execution.envelopes[envelope]!.from, at };
  });
}
