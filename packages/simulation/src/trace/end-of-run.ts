import { once } from "@lightcone/base";
import { noExceptions } from "../engine/exception.ts";
import type { Execution, ExecutionTimer } from "./execution.ts";

/** The end of the part of a run in which something happens (microseconds). */
export const endOf = once((execution: Execution): number => {
  const { events, envelopes, cuts, faults = [], gst, endedAt } = execution;
  const last = events.at(-1)?.at ?? 0;
  if (isCut(execution)) return last;
  if (!endsWithCanceledTimer(execution)) return Math.max(last, endedAt);
  return [
    gst,
    ...envelopes.flatMap(({ sentAt, arrivesAt }) => [sentAt, arrivesAt]),
    ...cuts.flatMap(({ since, until }) => [since, until]),
    ...faults.map(({ at }) => at),
  ].reduce<number>((end, at) => (at !== null && at <= endedAt ? Math.max(end, at) : end), last);
});

/** The simulator's clock runs on until a canceled, replaced or cleared timer would have been due. */
function endsWithCanceledTimer({ timers, events, envelopes, endedAt }: Execution): boolean {
  const lastCrashes = new Map(events.flatMap(({ kind, node }, i) => (kind === "crash" ? [[node, i]] : [])));
  const lastTimers = new Set(new Map(timers.map((timer) => [`${timer.node} ${timer.name}`, timer])).values());
  const isOver = (timer: ExecutionTimer) =>
    timer.canceledAt !== undefined ||
    !lastTimers.has(timer) ||
    (lastCrashes.get(timer.node) ?? -1) > timer.setBy;
  const latest = timers.filter(({ dueAt }) => dueAt >= endedAt);
  return (
    latest.some(({ dueAt }) => dueAt === endedAt) &&
    latest.every(isOver) &&
    envelopes.every(({ fate }) => fate !== "pending")
  );
}

/** Whether the run had more events than the execution contains. */
export function isCut({ total, events, skipped = 0 }: Execution): boolean {
  return total > skipped + events.length;
}

/** The event whose handler threw, if one did. */
export const throwingEvent = ({ violations }: Execution): number | undefined =>
  violations.find(({ property }) => property === noExceptions)?.event;
