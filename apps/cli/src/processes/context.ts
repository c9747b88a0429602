import { setMaxListeners } from "node:events";
import { setTimeout } from "node:timers/promises";
import type { Settings } from "./settings.ts";

/** Why a test fails, whatever its history shows. */
export type Problem = {
  readonly cause:
    | "cannot-start"
    | "no-init"
    | "stray-output"
    | "malformed-reply"
    | "crash"
    | "flood"
    | "no-progress";
  readonly node: string | null;
  readonly message: string;
};

/** The caller's side of a test. */
export type Caller = {
  readonly cwd: string;
  /** Interrupts the test. */
  readonly signal: AbortSignal;
  readonly onStatus: (status: string) => void;
  /** Gets the lines that `Settings.logs` asks for. */
  readonly onLog: (line: string) => void;
};

/** The clock and the findings that all parts of a test share. */
export class Context {
  problem: Problem | null = null;
  /** Observations that do not fail the test: the first one on each topic. */
  readonly notes = new Map<string, string>();
  readonly settings: Settings;
  readonly caller: Caller;
  private readonly begunMs = performance.now();
  private readonly ending = new AbortController();
  /** Aborts when the test is over, for any reason. */
  readonly signal = this.ending.signal;

  constructor(settings: Settings, caller: Caller) {
    this.settings = settings;
    this.caller = caller;
    setMaxListeners(0, this.signal);
    caller.signal.addEventListener("abort", () => this.end(), { signal: this.signal });
    if (caller.signal.aborted) this.end();
  }

  nowMs(): number {
    return performance.now() - this.begunMs;
  }

  /** Ends the test. Only the first problem counts, because later ones are usually its consequences. */
  fail(cause: Problem["cause"], node: string | null, message: string): void {
    if (!this.signal.aborted) this.problem = { cause, node, message };
    this.end();
  }

  note(topic: string, text: string): void {
    if (!this.notes.has(topic)) this.notes.set(topic, text);
  }

  end(): void {
    this.ending.abort();
  }
}

/** Waits, and returns false as soon as the signal aborts. */
export const sleep = (ms: number, signal: AbortSignal): Promise<boolean> =>
  setTimeout(Math.max(0, ms), true, { signal }).catch(() => false);
