import { once } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";
import { intervals, numbers } from "../space-time/intervals.ts";
import type { Layout } from "../space-time/layout.ts";
import { timetableOf } from "../space-time/timetable.ts";
import { brief } from "../words/visible.ts";
import type { Instant } from "./clock.ts";

/** A running timer, with its remaining time in microseconds and as a share of its delay. */
export type Countdown = {
  readonly node: number;
  readonly name: string;
  readonly left: number;
  readonly share: number;
};

/** When each timer stops running. Older recordings do not say when a timer was canceled, so it does not run at all. */
const runningTimes = once((execution: Execution) => {
  const { timerEnds } = timetableOf(execution);
  const ends = numbers(execution.timers, ({ canceledAt, setAt }, timer) =>
    Math.max(setAt, canceledAt ?? timerEnds[timer]!.at ?? setAt),
  );
  return {
    ends,
    all: intervals(
      numbers(execution.timers, ({ setAt }) => setAt),
      ends,
    ),
  };
});

/** The timers that run at an instant, the next one first. */
export function countdownsAt(
  { execution, timetable: { ranks } }: Layout,
  { micros, event }: Instant,
): Countdown[] {
  const { ends, all } = runningTimes(execution);
  return all
    .meeting(micros, micros)
    .filter((timer) => micros < ends[timer]! && ranks[execution.timers[timer]!.setBy]! <= ranks[event]!)
    .map((timer) => {
      const { node, name, setAt, dueAt } = execution.timers[timer]!;
      const left = Math.max(0, dueAt - micros);
      return { node, name: brief(name, 16), left, share: left / (dueAt - setAt || 1) };
    })
    .sort((a, b) => a.left - b.left);
}
