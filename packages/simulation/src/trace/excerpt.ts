import { none, type Trace } from "./trace.ts";

/**
 * The beginning of the part of a run that an execution includes. If that is not the run's first event, each node's
 * past becomes one event, which has its state and stands for the sender of its messages that are still in transit.
 */
export type Excerpt = {
  /** The first event of the run that is included as it is. */
  readonly from: number;
  /** The last earlier event of each node that had one. */
  readonly carried: readonly number[];
  /** The time at which the excerpt begins (microseconds). */
  readonly since: number;
  /** The index in the execution of an event of the run. */
  readonly place: (event: number) => number;
};

export function excerptFrom(trace: Trace, from: number): Excerpt {
  const carried = from === 0 ? [] : [...trace.latestAt(from - 1)].filter((event) => event !== none);
  const { node, at } = trace.events;
  const places = new Map(carried.map((event, place) => [node.at(event), place]));
  return {
    from,
    carried,
    since: from === 0 ? 0 : at.at(from - 1),
    place: (event) => (event >= from ? event - from + carried.length : places.get(node.at(event))!),
  };
}

/** The messages that are sent before the event `end` and whose fate is not settled before the excerpt. */
export function envelopesIn({ envelopes }: Trace, { from, since }: Excerpt, end: number): number[] {
  const found: number[] = [];
  for (let i = 0; i < envelopes.length && envelopes.sentBy.at(i) < end; i++) {
    const arrivesAt = envelopes.arrivesAt.at(i);
    const isInTransit = envelopes.deliveredBy.at(i) >= from || (arrivesAt > since && arrivesAt < Infinity);
    if (envelopes.sentBy.at(i) >= from || isInTransit) found.push(i);
  }
  return found;
}
