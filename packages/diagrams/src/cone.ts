import type { Execution } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { timetableOf } from "./space-time/timetable.ts";

/** The light cone of an event: the events that can have influenced it and those that it can influence. */
export type Cone = {
  readonly event: number;
  readonly past: Members;
  readonly future: Members;
};

/** A set of events. A `ReadonlySet` is one. */
export type Members = { readonly size: number; readonly has: (event: number) => boolean };

/**
 * Computes the same light cone as `lightCone` of the kernel, but in two passes over the events in time order and
 * without sets. This is fast enough to follow the pointer over a hundred thousand events.
 */
export function coneOf(execution: Execution, event: number): Cone {
  const { events, envelopes } = execution;
  const { order, ranks } = timetableOf(execution);
  const { previous } = linksOf(execution);
  const senderOf = (of: number) => envelopes[events[of]!.envelope ?? -1]?.sentBy ?? -1;

  const past = new Uint8Array(events.length);
  const future = new Uint8Array(events.length);
  past[event] = future[event] = 1;
  let before = 1;
  let after = 1;
  for (let rank = ranks[event]!; rank >= 0; rank--) {
    const at = order[rank]!;
    if (past[at] === 0) continue;
    for (const cause of [previous[at] ?? -1, senderOf(at)])
      if (past[cause] === 0) {
        past[cause] = 1;
        before++;
      }
  }
  for (let rank = ranks[event]! + 1; rank < order.length; rank++) {
    const at = order[rank]!;
    if (future[previous[at] ?? -1] !== 1 && future[senderOf(at)] !== 1) continue;
    future[at] = 1;
    after++;
  }
  return {
    event,
    past: { size: before, has: (other) => past[other] === 1 },
    future: { size: after, has: (other) => future[other] === 1 },
  };
}
