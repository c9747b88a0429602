import type { Execution } from "@lightcone/simulation";
import { grouped } from "../shown/numbers.ts";
import { duration } from "./duration.ts";

/** The limits of `simulate` if it gets no `until`. A limit that the author of a run chose needs no explanation. */
const unlessTold = { events: 100_000, micros: 10_000_000 };

/** A run with more events than `many`, less than `close` microseconds apart on average, does not get anywhere. */
const many = 1_000;
const close = 10;

/**
 * Says that a run was stopped although more would have happened, and what to change; null if it came to its end or to
 * a limit of its author. Virtual time stops at the last event if nothing is left to do.
 */
export function stoppedSentence(execution: Execution): string | null {
  const { events, total, endedAt, skipped, carried = 0 } = execution;
  if (skipped !== undefined)
    return `The picture shows events ${grouped(skipped + carried + 1)} to ${grouped(skipped + events.length)} of ${grouped(total)}.`;
  const isWhole = total === events.length;
  const isOutOfEvents = total === unlessTold.events;
  const isOutOfTime = isWhole && endedAt === unlessTold.micros && isUnfinished(execution);
  const isStuck = total >= many && endedAt / events.length < close;
  const stopped = `The run was stopped after ${grouped(total)} events`;
  const where = isWhole ? `, at ${duration(endedAt)}` : "";
  if (isStuck)
    return `${isOutOfEvents ? `${stopped}${where}.` : `There are ${grouped(events.length)} events in ${duration(endedAt)}.`} Some timers or messages take almost no time, so time hardly advances. Give them a longer delay, for example \`afterMs: 100\`.`;
  if (isOutOfEvents)
    return `${stopped}${where}, but it had not ended. For a shorter run, add \`until: { timeMs: 1_000 }\` to the options of \`simulate\`.`;
  if (isOutOfTime)
    return `The run was stopped at ${duration(endedAt)}, but it had not ended. For a longer or shorter run, add \`until: { timeMs: 20_000 }\` to the options of \`simulate\`.`;
  if (!isWhole)
    return `The picture shows only the first ${grouped(events.length)} of ${grouped(total)} events. To see all of them, keep less in the states, or add \`until: { timeMs: 1_000 }\` to the options of \`simulate\`.`;
  return null;
}

/** Whether something was still to happen when the run ended. */
const isUnfinished = ({ events, timers, envelopes, endedAt }: Execution): boolean =>
  (events.at(-1)?.at ?? 0) < endedAt ||
  timers.some(({ dueAt, firedBy }) => firedBy === null && dueAt > endedAt) ||
  envelopes.some(({ fate }) => fate === "pending");
