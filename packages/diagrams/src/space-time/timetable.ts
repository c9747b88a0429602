import { once } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { linksOf, medianDelay, type TimerEnd, timerEnds } from "@lightcone/simulation/parts";
import { inOrder, type Intervals, intervals, numbers } from "./intervals.ts";

/** The times of everything in an execution (microseconds), indexed for the queries of a window. */
export type Timetable = {
  /** The events in time order, and the rank of each event in that order. */
  readonly order: Int32Array;
  readonly ranks: Int32Array;
  readonly events: Intervals;
  /** Intervals from sending to arrival. A lost message is assumed to be in transit for the typical delay. */
  readonly envelopes: Intervals;
  /** Intervals from setting to end. A timer that was canceled at an unknown time ends when it begins. */
  readonly timers: Intervals;
  readonly timerEnds: readonly TimerEnd[];
  /** The stretches in which each node was up. */
  readonly upTimes: readonly (readonly (readonly [from: number, to: number])[])[];
  /** The median delay of the messages that arrived; null if none did. */
  readonly typicalDelay: number | null;
};

/** The timetable of an execution. The result is cached. It takes linear time if the events are in order. */
export const timetableOf = once((execution: Execution): Timetable => {
  const { events, envelopes, timers } = execution;
  const times = numbers(events, ({ at }) => at);
  const order = inOrder(times);
  const ranks = new Int32Array(order.length);
  for (let rank = 0; rank < order.length; rank++) ranks[order[rank]!] = rank;
  const typicalDelay = medianDelay(execution);
  const ends = timerEnds(execution);
  return {
    order,
    ranks,
    events: intervals(times, times),
    envelopes: intervals(
      numbers(envelopes, ({ sentAt }) => sentAt),
      numbers(envelopes, ({ sentAt, arrivesAt }) =>
        Math.max(sentAt, arrivesAt ?? sentAt + (typicalDelay ?? 0)),
      ),
    ),
    timers: intervals(
      numbers(timers, ({ setAt }) => setAt),
      numbers(timers, ({ setAt }, timer) => Math.max(setAt, ends[timer]!.at ?? setAt)),
    ),
    timerEnds: ends,
    upTimes: execution.nodes.map((_, node) => upTimes(execution, node)),
    typicalDelay,
  };
});

/** A node is up from the beginning until it crashes, and again from its next event on. */
function upTimes(execution: Execution, node: number): (readonly [number, number])[] {
  const stretches: (readonly [number, number])[] = [];
  let since: number | null = -Infinity;
  for (const event of linksOf(execution).byNode[node]!) {
    const { kind, at } = execution.events[event]!;
    if (kind === "crash" && since !== null) stretches.push([since, at]);
    since = kind === "crash" ? null : (since ?? at);
  }
  return since === null ? stretches : [...stretches, [since, Infinity]];
}
