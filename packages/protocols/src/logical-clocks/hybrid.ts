/**
 * Hybrid logical clocks. Like Lamport's, their times respect happens-before, but they also stay close to physical time:
 * `l` is the largest physical time that the node has heard of, and `c` counts the events with the same `l`. If all
 * clocks are within epsilon of one another, `l` is never more than epsilon ahead of the node's own clock.
 * Paper: Kulkarni, Demirbas, Madappa, Avva & Leone, "Logical physical clocks", OPODIS 2014, Figure 5.
 * Departures: the state also contains the physical time of the event, because a property needs it.
 */
import { type Context, defineProtocol } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { crashesOnly } from "../shared/assumptions.ts";
import { skewWithin } from "../shared/timing-assumptions.ts";
import { hybridOptions } from "./option-rules.ts";
import { type Clock, hasTime, type Options, received, stampedEvents } from "./stamped-events.ts";

export type HybridTime = {
  readonly l: number; //                        milliseconds
  readonly c: number;
  readonly physical: number; //                 the reading of the node's own clock
};

/** The lexicographic order. */
export const isEarlierHybrid = (a: HybridTime, b: HybridTime): boolean =>
  a.l < b.l || (a.l === b.l && a.c < b.c);

/** Physical time has whole milliseconds, so several events can share one, as in practice. */
const physicalTime = ({ clock }: Context): number => Math.floor(clock);

export const hybridClock: Clock<HybridTime> = {
  name: "hybrid logical clocks",
  first(context) {
    const physical = physicalTime(context);
    return { l: physical, c: 0, physical };
  },
  next(time, context) {
    const physical = physicalTime(context);
    const l = Math.max(time.l, physical);
    return { l, c: l === time.l ? time.c + 1 : 0, physical };
  },
  receipt(time, received, context) {
    const physical = physicalTime(context);
    const l = Math.max(time.l, received.l, physical);
    const counters = [time, received].filter((known) => known.l === l).map(({ c }) => c + 1);
    return { l, c: Math.max(0, ...counters), physical };
  },
};

/** `epsilonMs`: the largest difference between two clocks of the model, rounded up to whole milliseconds. */
export const hybrid = (
  given: Partial<Options & { readonly epsilonMs: number }> = {},
  clock: Clock<HybridTime> = hybridClock,
) => {
  const { epsilonMs = 0, ...options } = checkedOptions("hybrid", given, hybridOptions);
  return defineProtocol({
    ...stampedEvents(clock, options),
    assumes: { ...crashesOnly, ...skewWithin(epsilonMs) },
    always: {
      "l is never behind the physical clock": (nodes) =>
        nodes.every(({ state }) => state.time.l >= state.time.physical),
      "l is ahead of the physical clock by at most epsilon": (nodes) =>
        nodes.every(({ state }) => state.time.l - state.time.physical <= epsilonMs),
    },
    onStep: {
      "of two events of one node the first has the smaller time": (before, event, after) =>
        !hasTime(event) || isEarlierHybrid(before.time, after.time),
      "a message is received at a greater time than it is sent": (_, event, after) => {
        const sent = received<HybridTime>(event);
        return sent === null || isEarlierHybrid(sent, after.time);
      },
    },
    sometimes: {
      "l is ahead of the physical clock": (nodes) =>
        nodes.some(({ state }) => state.time.l > state.time.physical),
      "c counts events of one l": (nodes) => nodes.some(({ state }) => state.time.c > 0),
    },
  });
};
