/** Recognizes a run of services in which only an endless timer is left, such as one that refreshes a cache. */
import { effectOf, movesIn, type Turn } from "@lightcone/diagrams/game";
import type { Execution, ExecutionEvent } from "@lightcone/simulation";
import { canonicalText } from "@lightcone/simulation/parts";

/** A run is steady after this long without news, in microseconds, or after this many events without any. */
const QUIET = { time: 180_000_000, events: 300 };

type Wait = { readonly since: number; readonly at: number };

/** A wait that is long beside the quiet time may be the first of its kind, so it gets its turn. */
export function isSteady(execution: Execution, pending: readonly Wait[], turns: readonly Turn[]): boolean {
  const { events, endedAt } = execution;
  const movedAt = Math.max(0, ...movesIn(turns).map(effectOf));
  const news = events.findLastIndex((event) => event.at <= movedAt || isNews(execution, event));
  const time = endedAt - (events[news]?.at ?? 0);
  if (time < QUIET.time && events.length - news < QUIET.events) return false;
  return pending.every(({ since, at }) => 2 * (at - since) <= time);
}

/** When a run will probably be steady, if it keeps the pace that it has had since `start`. */
export function expectedSteadyAt({ events, endedAt }: Execution, start: number): number {
  const count = events.length - events.findLastIndex(({ at }) => at <= start);
  const timePerEvent = (endedAt - start) / count;
  return endedAt + Math.ceil(Math.min(QUIET.time, QUIET.events * timePerEvent));
}

/** Whether a check could notice the event. */
function isNews(
  { nodes, clients, states }: Execution,
  { kind, node, before, after }: ExecutionEvent,
): boolean {
  if (node >= nodes.length - clients || (kind !== "timer" && kind !== "message")) return true;
  return before !== after && factsIn(states[before!]) !== factsIn(states[after]);
}

/** The other fields of a service's state only tell the picture where its code is. */
function factsIn(state: unknown): string {
  const { waitsFor: _waitsFor, resumedAt: _resumedAt, _said, _isRepeat, ...facts } = Object(state);
  return canonicalText(facts);
}
