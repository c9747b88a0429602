/** Counts the timers and the calls of a run, to name the one that has used up its events. */
import { roundWait } from "@lightcone/base";
import type { Execution } from "@lightcone/simulation";

/** The timer or the call that the code repeats most. */
export type Excess = { readonly timerMs: number } | { readonly request: string };

/** A loop that calls usually sets a timeout and a pause in each turn, and these may be equally long. */
const TIMERS_PER_CALL = 2.5;

export class Activity {
  /** How often a timer of each length was set. */
  readonly timers = new Map<number, number>();
  private readonly calls = new Map<string, number>();
  private timerCount = 0;
  private callCount = 0;

  static of({ timers, envelopes, messages, nodes, clients }: Execution): Activity {
    const activity = new Activity();
    for (const { node, setAt, dueAt } of timers)
      if (node < nodes.length - clients) activity.countTimer((dueAt - setAt) / 1_000);
    for (const { message } of envelopes) {
      const { type, request = type } = Object(messages[message]);
      if (type !== "Answer") activity.countCall(String(request));
    }
    return activity;
  }

  countTimer(ms: number): void {
    this.timerCount++;
    this.timers.set(ms, (this.timers.get(ms) ?? 0) + 1);
  }

  /** @param request its method and its path */
  countCall(request: string): void {
    this.callCount++;
    this.calls.set(request, (this.calls.get(request) ?? 0) + 1);
  }

  get repeats(): number {
    return Math.max(this.timerCount, this.callCount);
  }

  findExcess(): Excess {
    if (this.timerCount <= TIMERS_PER_CALL * this.callCount)
      return { request: findCommonest(this.calls) ?? "" };
    return { timerMs: findCommonest([...this.timers].map(([ms, count]) => [roundWait(ms), count] as const)) };
  }
}

function findCommonest<Key>(counts: Iterable<readonly [Key, number]>): Key {
  const totals = new Map<Key, number>();
  for (const [key, count] of counts) totals.set(key, (totals.get(key) ?? 0) + count);
  return [...totals].toSorted(([, a], [, b]) => b - a)[0]?.[0] as Key;
}
