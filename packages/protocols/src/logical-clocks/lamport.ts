/**
 * Lamport clocks. If one event happens before another, it has the smaller time; the converse is false. With the nodes'
 * names as tie-breakers, the times define a total order of all events.
 * Paper: Lamport, "Time, clocks, and the ordering of events in a distributed system", CACM 21(7), 1978.
 */
import { defineProtocol } from "@lightcone/simulation";
import { type Clock, hasTime, type Options, received, stampedEvents } from "./stamped-events.ts";

/** IR1: a node's clock advances between any two of its events. IR2: a message is received later than its timestamp. */
export const lamportClock: Clock<number> = {
  name: "Lamport clocks",
  first: () => 1,
  next: (time) => time + 1,
  receipt: (time, received) => Math.max(time, received) + 1,
};

/**
 * `onStep` contains the two parts of the paper's clock condition.
 *
 * @example
 * simulate(lamport({ acts: 3 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous() }),
 * });
 */
export const lamport = (options: Partial<Options> = {}, clock: Clock<number> = lamportClock) =>
  defineProtocol({
    ...stampedEvents(clock, options),
    view: ({ time }) => ({ term: `time ${time}` }),
    onStep: {
      "C1: of two events of one node the first has the smaller time": (before, event, after) =>
        !hasTime(event) || before.time < after.time,
      "C2: a message is received at a greater time than it is sent": (_, event, after) =>
        (received<number>(event) ?? -Infinity) < after.time,
    },
    sometimes: {
      "two events have the same time": (nodes) =>
        new Set(nodes.map(({ state }) => state.time)).size < nodes.length,
      "a clock is far ahead of another": (nodes) => {
        const times = nodes.map(({ state }) => state.time);
        return Math.max(...times) > Math.min(...times) + 2;
      },
    },
  });
