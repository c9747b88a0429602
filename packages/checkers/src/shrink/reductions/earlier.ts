import type { Fault, Run, SimulateOptions, Workload } from "@lightcone/simulation";
import { scriptOf } from "@lightcone/simulation/parts";
import { leastFailing } from "../minimize.ts";
import type { Search } from "../search.ts";
import { isRepair } from "./disruptions.ts";
import { withRestsOf, workloadFrom } from "./script.ts";

/**
 * Less waiting: each fault and each scripted operation follows sooner after the previous one, and everything after it
 * moves with it. Times become multiples of ten milliseconds if possible, and otherwise whole milliseconds.
 */
export function earlierTimes(search: Search): void {
  const count = timesOf(search).length;
  for (let place = 0; place < count; place++) {
    closeGap(search, place, 10);
    closeGap(search, place, 1);
  }
}

function closeGap(search: Search, place: number, unit: number): void {
  const times = timesOf(search);
  const time = times[place];
  if (time === undefined || (unit === 1 && Number.isInteger(time))) return;
  if (isRecovering(search, times[place - 1])) return;
  const least = Math.max(1, Math.ceil((times[place - 1] ?? 0) / unit));
  leastFailing(least, Math.ceil(time / unit), (multiple) =>
    search.offer(
      withTimes(search.options, (each) => (each < time ? each : shifted(each, time - multiple * unit))),
      (run) => search.eventsNeeded !== null || outcomesOf(run) === outcomesOf(search.current),
    ),
  );
}

/** A predicate may rely on how operations end. A write that an earlier crash interrupts is no longer a lost write. */
const outcomesOf = ({ history }: Run): string =>
  JSON.stringify(history.map(({ id, kind }) => `${id} ${kind}`).sort());

/** After a restart or a heal, a correct protocol may need time to copy its data again before the next fault. */
function isRecovering({ current: { trace } }: Search, sinceMs: number | undefined): boolean {
  const last = trace.strikes.findLastIndex(({ at }) => at <= Math.round(1000 * (sinceMs ?? -1)));
  return last !== -1 && last < trace.strikes.length - 1 && isRepair(trace.strikes[last]!.fault);
}

/** Rounded to whole microseconds. */
const shifted = (atMs: number, byMs: number): number => Math.round((atMs - byMs) * 1000) / 1000;

/** The times of all faults and scripted operations, without duplicates and in order. */
function timesOf({ current: { options } }: Search): number[] {
  const times = new Set<number>();
  withTimes({ ...options, workload: options.workload! }, (atMs) => {
    times.add(atMs);
    return atMs;
  });
  return [...times].sort((a, b) => a - b);
}

export function withTimes(options: SimulateOptions, change: (atMs: number) => number): SimulateOptions {
  const { faults = [], workload } = options;
  return {
    ...options,
    faults: faults.map((fault) => atAnotherTime(fault, change)),
    ...(workload ? { workload: askedAtOtherTimes(workload, change) } : {}),
  };
}

const atAnotherTime = (fault: Fault, change: (atMs: number) => number): Fault =>
  "on" in fault && "atMs" in fault.on ? ({ ...fault, on: { atMs: change(fault.on.atMs) } } as Fault) : fault;

function askedAtOtherTimes(workload: Workload, change: (atMs: number) => number): Workload {
  const script = scriptOf(workload);
  if (!script) return workload;
  const lines = script.lines.map((line) => ({ ...line, atMs: change(line.atMs) }));
  return withRestsOf(workload, workloadFrom({ ...script, lines })!);
}
