/** The timers of one node, as timers of the kernel. Each is named after the line that set it, which readers are not shown. */
import type { Process } from "./process.ts";

export const timerKinds = ["wait", "interval", "timeout", "store", "fetch"] as const;
export type TimerKind = (typeof timerKinds)[number];

type Timer = {
  readonly id: number;
  readonly kind: TimerKind;
  readonly key: string;
  readonly ms: number;
  readonly freeKeys: string[];
  readonly fire: () => void;
};

export class Timers {
  private readonly process: Process;
  private readonly byId = new Map<number, Timer>();
  private readonly byName = new Map<string, Timer>();
  /** The kernel remembers every key, so keys are used again. */
  private readonly keys = new Map<string, { count: number; readonly free: string[] }>();
  /** How many timers of each delay the current event has set. */
  private readonly delays = new Map<number, number>();
  private lastId = 0;

  constructor(process: Process) {
    this.process = process;
  }

  beginStep(): void {
    if (this.delays.size > 0) this.delays.clear();
  }

  /** As in Node, a timer waits at least 1 ms. */
  start(kind: TimerKind, ms: unknown, fire: () => void): number {
    const line = kind === "store" ? "" : (this.process.site?.replace(/ of .*/, "") ?? "");
    const name = `${kind} ${line}`;
    const keys = this.keys.get(name) ?? { count: 0, free: [] };
    this.keys.set(name, keys);
    const key = keys.free.pop() ?? (++keys.count === 1 ? line : `${line} (${keys.count})`.trim());
    const wanted = Number(ms);
    const delay = wanted >= 1 && wanted < 2 ** 31 ? wanted : 1;
    const timer = { id: ++this.lastId, kind, key, ms: delay, freeKeys: keys.free, fire };
    this.byId.set(timer.id, timer);
    this.byName.set(`${kind} ${key}`, timer);
    this.set(timer);
    return timer.id;
  }

  /** Only timers of these kinds have ids that a service knows. */
  cancel(id: unknown): void {
    const timer = this.byId.get(id as number);
    if (timer?.kind === "wait" || timer?.kind === "interval") this.remove(timer.id);
  }

  /** Cancels a timer of any kind, unless it has fired. */
  remove(id: number): void {
    const timer = this.byId.get(id);
    if (timer === undefined) return;
    this.forget(timer);
    this.process.effects.push({ type: "cancelTimer", timer: timer.kind, key: timer.key });
  }

  fire(kind: TimerKind, key: string): void {
    const timer = this.byName.get(`${kind} ${key}`)!;
    if (kind === "interval") this.set(timer);
    else this.forget(timer);
    timer.fire();
  }

  /** Timers with the same delay fire in the order in which they were set, a microsecond apart. */
  private set({ kind, key, ms }: Timer): void {
    const earlier = this.delays.get(ms) ?? 0;
    this.delays.set(ms, earlier + 1);
    this.process.effects.push({
      type: "setTimer",
      timer: kind,
      key,
      delay: { afterMs: ms + earlier / 1_000 },
    });
  }

  private forget({ id, kind, key, freeKeys }: Timer): void {
    this.byId.delete(id);
    this.byName.delete(`${kind} ${key}`);
    freeKeys.push(key);
  }
}
