/** Recognizes a quiescent run of services, in which only an endless timer is left, such as one that refreshes a cache. */
import { effectOf, movesIn, type PlainTurn } from "@lightcone/contract/moves";
import type { Execution, ExecutionEvent } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";

/** A run is quiescent if a check could notice nothing for this long, in microseconds, or for this many events. */
const QUIET = { time: 180_000_000, events: 300 };

type Wait = { readonly since: number; readonly at: number };

/** A wait that is long beside the quiet time may be the first of its kind, so it gets its turn. */
export function isQuiescent(
  execution: Execution,
  pending: readonly Wait[],
  turns: readonly PlainTurn[],
): boolean {
  const { events, endedAt } = execution;
  const movedAt = Math.max(0, ...movesIn(turns).map(effectOf));
  const lastObservable = events.findLastIndex(
    (event) => event.at <= movedAt || isObservable(execution, event),
  );
  const time = endedAt - (events[lastObservable]?.at ?? 0);
  if (time < QUIET.time && events.length - lastObservable < QUIET.events) return false;
  return pending.every(({ since, at }) => 2 * (at - since) <= time);
}

/** When a run will probably be quiescent, if it keeps the pace that it has had since `start`. */
export function estimateQuiescenceTime({ events, endedAt }: Execution, start: number): number {
  const count = events.length - events.findLastIndex(({ at }) => at <= start);
  const timePerEvent = (endedAt - start) / count;
  return endedAt + Math.ceil(Math.min(QUIET.time, QUIET.events * timePerEvent));
}

/** Whether a check could notice the event. */
function isObservable(
  { nodes, clients, states }: Execution,
  { kind, node, before, after }: ExecutionEvent,
): boolean {
  if (node >= nodes.length - clients || (kind !== "timer" && kind !== "message")) return true;
  return before !== after && serializeFacts(states[before!]) !== serializeFacts(states[after]);
}

/** The other fields of a service's state only tell the picture where its code is. */
function serializeFacts(state: unknown): string {
  const { waitsFor: _waitsFor, resumedAt: _resumedAt, _said, _isRepeat, ...facts } = Object(state);
  return canonicalText(facts);
}
