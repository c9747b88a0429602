/**
 * Which events can have influenced which: the happens-before relation (Lamport, "Time, clocks, and the ordering of
 * events in a distributed system", CACM 21(7), 1978, §"The partial ordering"). An event happens before every later
 * event of its node, and before the delivery of every message that it sent. The relation is transitive. Timers need no
 * rule of their own, because the step that sets a timer is an earlier event of the same node.
 */
import type { Execution } from "./execution.ts";
import { linksOf } from "./execution-links.ts";

/** The events that can have influenced an event, including itself. Takes linear time in the size of the execution. */
export function causalPast(execution: Execution, event: number): ReadonlySet<number> {
  return reach(execution, event, (at) => directCauses(execution, at));
}

/** The events that an event can have influenced, including itself. Takes linear time in the size of the execution. */
export function causalFuture(execution: Execution, event: number): ReadonlySet<number> {
  const { next, sent } = linksOf(execution);
  return reach(execution, event, (at) => [
    next[at],
    ...(sent[at] ?? []).map((envelope) => execution.envelopes[envelope]?.deliveredBy),
  ]);
}

/** An event with its causal past and future. All other events are independent of it. */
export type LightCone = {
  readonly event: number;
  readonly past: ReadonlySet<number>;
  readonly future: ReadonlySet<number>;
};

/** The light cone of an event. Takes linear time in the size of the execution. */
export function lightCone(execution: Execution, event: number): LightCone {
  return { event, past: causalPast(execution, event), future: causalFuture(execution, event) };
}

/**
 * Whether event `a` happens before event `b`. This is a strict partial order, so no event happens before itself. Only
 * the events between the two are searched, because a cause always precedes its effect in the list.
 */
export function happensBefore(execution: Execution, a: number, b: number): boolean {
  requireEvent(execution, a);
  if (a === b) return false;
  return reach(execution, b, (at) =>
    directCauses(execution, at).filter((cause) => cause != null && cause >= a),
  ).has(a);
}

/** The previous event of the node, and the event that sent the message. */
function directCauses(execution: Execution, event: number): readonly (number | null | undefined)[] {
  const { envelope } = execution.events[event] ?? {};
  const sender = envelope === undefined ? null : execution.envelopes[envelope]?.sentBy;
  return [linksOf(execution).previous[event], sender];
}

function reach(
  execution: Execution,
  from: number,
  neighbors: (event: number) => readonly (number | null | undefined)[],
): ReadonlySet<number> {
  requireEvent(execution, from);
  const reached = new Set([from]);
  // Iterating over a Set also visits elements that are added meanwhile, so the Set is the queue as well.
  for (const event of reached) {
    for (const neighbor of neighbors(event)) {
      if (neighbor != null && execution.events[neighbor] !== undefined) reached.add(neighbor);
    }
  }
  return reached;
}

function requireEvent({ events }: Execution, event: number): void {
  if (events[event] !== undefined) return;
  throw new RangeError(
    `There is no event ${event}: the execution has ${events.length} events, counted from 0.`,
  );
}
