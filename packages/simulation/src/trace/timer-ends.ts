import { endOf } from "./end-of-run.ts";
import type { Execution, ExecutionTimer } from "./execution.ts";
import { linksOf } from "./execution-links.ts";

/** What happened to a timer. `canceled`: the execution does not say when. */
export type TimerOutcome = "fired" | "replaced" | "cleared" | "pending" | "canceled";

/** What happened to a timer, and when (microseconds). */
export type TimerEnd = { readonly outcome: TimerOutcome; readonly at: number | null };

/** What happened to each timer. The loop runs backward, so that each timer's successor is known. */
export function timerEnds(execution: Execution): TimerEnd[] {
  const end = endOf(execution);
  const ends: TimerEnd[] = [];
  const successor = new Map<string, ExecutionTimer>();
  for (const timer of execution.timers.toReversed()) {
    const key = `${timer.node} ${timer.name}`;
    ends.push(timerEnd(execution, timer, successor.get(key)?.setAt ?? Infinity, end));
    successor.set(key, timer);
  }
  return ends.reverse();
}

function timerEnd(execution: Execution, timer: ExecutionTimer, replacedAt: number, end: number): TimerEnd {
  const fired = execution.events[timer.firedBy ?? -1];
  if (fired !== undefined) return { outcome: "fired", at: fired.at };
  const crashedAt = nextCrash(execution, timer);
  if (crashedAt <= Math.min(replacedAt, timer.dueAt)) return { outcome: "cleared", at: crashedAt };
  if (replacedAt <= timer.dueAt) return { outcome: "replaced", at: replacedAt };
  const isPending = timer.dueAt >= end && (timer.canceledAt ?? Infinity) > end;
  return isPending ? { outcome: "pending", at: timer.dueAt } : { outcome: "canceled", at: null };
}

/** The next crash of the timer's node, or infinity. */
function nextCrash(execution: Execution, { node, setAt }: ExecutionTimer): number {
  const crash = (linksOf(execution).crashes[node] ?? []).find(
    (event) => (execution.events[event]?.at ?? 0) >= setAt,
  );
  return crash === undefined ? Infinity : (execution.events[crash]?.at ?? Infinity);
}
