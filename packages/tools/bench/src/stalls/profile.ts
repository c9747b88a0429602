/** Measures the CPU time of the phases of a visit. It depends far less on the machine's load than wall time does. */
import type { Page } from "@playwright/test";
import { cpuClock } from "../chromium.ts";

type Cost = {
  readonly wallMs: number;
  /** All threads of the page, its frames and its workers. */
  readonly cpuMs: number;
  /** The page's own thread. */
  readonly threadMs: number;
  readonly longestTaskMs: number;
  /** The workers' own threads, without those of V8's compiler and garbage collector. */
  readonly workersMs: number;
};

/** An event of Chromium's trace. `ts` is its start and `tdur` its CPU time, both in microseconds. */
type TraceEvent = {
  name: string;
  pid: number;
  tid: number;
  ts: number;
  tdur?: number;
  args?: { name?: string };
};

const categories = ["-*", "disabled-by-default-devtools.timeline", "blink.user_timing"];

/** Performs the phases in order. They share one trace, so no work can fall between two of them. */
export async function profile<Phase extends string>(
  page: Page,
  phases: Record<Phase, () => Promise<unknown>>,
): Promise<Record<Phase, Cost>> {
  const browser = page.context().browser()!;
  const clock = await cpuClock(browser, "renderer");
  const read = async () => ({ wallMs: performance.now(), cpuMs: await clock() });
  const names = Object.keys(phases) as Phase[];
  const readings = [await read()];
  let trace: Buffer;
  await browser.startTracing(page, { categories });
  try {
    for (const name of names) {
      await phases[name]();
      await page.evaluate((mark) => void performance.mark(mark), `end of ${name}`);
      readings.push(await read());
    }
  } finally {
    trace = await browser.stopTracing();
  }
  const { traceEvents } = JSON.parse(trace.toString()) as { traceEvents: TraceEvent[] };
  const ends = names.map((phase) => traceEvents.find(({ name }) => name === `end of ${phase}`)!);
  const costs = names.map((name, i): [Phase, Cost] => [
    name,
    {
      wallMs: readings[i + 1]!.wallMs - readings[i]!.wallMs,
      cpuMs: readings[i + 1]!.cpuMs - readings[i]!.cpuMs,
      ...threadTimes(traceEvents, ends[i - 1]?.ts ?? 0, ends[i]!),
    },
  ]);
  return Object.fromEntries(costs) as Record<Phase, Cost>;
}

/** A task belongs to the phase in which it starts. The page's thread is the one that has marked the end. */
function threadTimes(events: readonly TraceEvent[], startMicros: number, end: TraceEvent) {
  const tasks = events.filter(({ name, ts }) => name === "RunTask" && ts > startMicros && ts <= end.ts);
  const timesOn = (thread: TraceEvent) =>
    tasks
      .filter(({ pid, tid }) => pid === thread.pid && tid === thread.tid)
      .map(({ tdur = 0 }) => tdur / 1000);
  const workers = events.filter(
    ({ name, args }) => name === "thread_name" && args?.name === "DedicatedWorker thread",
  );
  return {
    threadMs: sum(timesOn(end)),
    longestTaskMs: Math.max(0, ...timesOn(end)),
    workersMs: sum(workers.flatMap(timesOn)),
  };
}

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

const quietMs = 500;
const idleCpuMs = 25;

/** The reader does nothing for this time, and then until the page and its workers are idle. */
export async function rest(page: Page, atLeastMs = quietMs): Promise<void> {
  const clock = await cpuClock(page.context().browser()!, "renderer");
  await page.waitForTimeout(atLeastMs - quietMs);
  let before: number;
  do {
    before = await clock();
    await page.waitForTimeout(quietMs);
  } while ((await clock()) - before > idleCpuMs);
}

export const totalCpuMs = (costs: Record<string, Cost>): number =>
  sum(Object.values(costs).map(({ cpuMs }) => cpuMs));
