/** The live program of one node, from its start to its crash. One event runs it until nothing is left to continue. */
import type { Context, Effect } from "@lightcone/simulation";
import type { LiveRun, NodeReports } from "@lightcone/simulation/parts";
import { Calls } from "./calls.ts";
import { reportCaught } from "./caught.ts";
import { Disk, type Snapshot } from "./disk.ts";
import { randomFrom } from "./random.ts";
import { createMistake, setRunning, type Site } from "./running.ts";
import { Timers } from "./timers.ts";
import type { Service } from "./types.ts";
import type { Platform } from "./web/platform.ts";
import type { URL } from "./web/url.ts";

/** One event may continue this many promises. */
const MOST_JOBS = 1_000_000;

/** One event may leave this much work waiting. Otherwise a loop would fill the memory long before its last round. */
const MOST_EFFECTS = 100_000;
const MOST_WAITING = 300_000;

/** The number of errors at which an event reports them without waiting for its end. */
const MOST_NOTICED = 100;

/** A rejected promise without a handler, and the place that ran last before its rejection. */
export type Rejection = { readonly reason: unknown; readonly site: Site };

export type Birth = {
  readonly run: LiveRun;
  readonly service: Service;
  readonly seed: number;
  readonly snapshot: Snapshot | null;
  readonly isRestart: boolean;
};

export class Process {
  readonly name: string;
  readonly timers = new Timers(this);
  readonly calls: Calls;
  readonly disk: Disk;
  readonly random: () => number;
  readonly rejections = new Map<object, Rejection>();
  /** The parsed addresses of recent requests. The service never gets these objects, so it cannot change them. */
  readonly urls = new Map<string, URL>();
  readonly run: LiveRun;
  readonly service: Service;
  readonly reports: NodeReports;
  /** What `Date.now()` is when the node's clock shows 0. */
  readonly epochMs: number;
  /** What `performance.now()` is when the node's clock shows 0. */
  startupMs: number;
  /** Null unless the service is a loaded module. */
  platform: Platform | null = null;
  /** Lets the loader see each error of `noticeError` before the service does. */
  onError: ((error: unknown) => void) | null = null;
  /** These functions run at the end of each event, and may report facts. */
  readonly afterEachStep: (() => void)[] = [];

  /** The route of a table that answers each request, such as "GET /parcels/:id". */
  readonly routes = new WeakMap<object, string>();

  /** The following fields belong to the current event. */
  context: Context;
  effects: Effect[] = [];
  /** The place in the user's code that ran last, and the first `await` that was resumed. */
  site: Site = null;
  resumedAt: Site = null;
  /** The line of an exercise's answer whose call has led to the running code, even through the lesson's functions. */
  answerLine: number | null = null;
  /** Whether the generator of an async function has stopped at an `await`, rather than at a `yield`. */
  isAwaiting = false;
  awaitedAt: Site = null;
  /** For each value that an async function has thrown, the place that ran last before it first did, and whether that `await` threw it. */
  readonly throwSites = new Map<unknown, { readonly site: Site; readonly isAwaited: boolean }>();
  /** A bug that the service has caught and logged, as frameworks do before they answer with 500. */
  loggedBug: Error | null = null;
  rounds = 0;
  /** The promises that were made, less those that were settled. */
  newPromises = 0;
  private readonly noticedErrors = new Set<unknown>();
  private ticks: (() => void)[] = [];
  private jobs: (() => void)[] = [];
  private failure: { readonly error: unknown } | null = null;

  constructor(context: Context, { run, service, seed, snapshot, isRestart }: Birth) {
    this.name = context.self;
    this.context = context;
    this.run = run;
    this.service = service;
    this.reports = run.begin(this.name);
    const offsetMs = run.surroundings.clockOffsetsMs?.[this.name] ?? 0;
    this.epochMs = run.surroundings.epochMs + offsetMs;
    this.startupMs = offsetMs;
    this.random = randomFrom(seed);
    this.disk = new Disk(this, snapshot);
    // A late answer to a call of an earlier life must match no call of this one.
    this.calls = new Calls(this, isRestart ? (seed + 1) * 1_000_000 : 0);
  }

  /** Runs `begin`, and then everything that can continue. Returns the effects. */
  step(context: Context, begin: () => void): Effect[] {
    this.context = context;
    this.effects = [];
    this.site = null;
    this.resumedAt = null;
    if (this.throwSites.size > 0) this.throwSites.clear();
    this.loggedBug = null;
    this.rounds = 0;
    this.newPromises = 0;
    this.timers.beginStep();
    const outer = setRunning(this);
    try {
      this.jobs = [];
      this.ticks = [begin];
      this.drain();
      for (const rejection of this.rejections.values()) this.failUnhandled(rejection);
      this.disk.endStep();
      for (const finish of this.afterEachStep) finish();
      return this.effects;
    } catch (error) {
      this.noticedErrors.delete(error);
      throw error;
    } finally {
      setRunning(outer);
      if (this.noticedErrors.size > 0) this.reportNoticedErrors();
    }
  }

  /** Gets each error that reaches a `catch` or rejects a promise. Only the end of the event shows whether the service survives it. */
  noticeError(error: unknown): void {
    this.onError?.(error);
    // A retry loop that never waits keeps the event from ending.
    if (this.noticedErrors.size >= MOST_NOTICED) this.reportNoticedErrors();
    this.noticedErrors.add(error);
  }

  private reportNoticedErrors(): void {
    this.noticedErrors.forEach(reportCaught);
    this.noticedErrors.clear();
  }

  enqueue(job: () => void): void {
    this.jobs.push(job);
  }

  nextTick(job: () => void): void {
    this.ticks.push(job);
  }

  checkBacklog(site: Site): void {
    const waiting = Math.max(this.newPromises, this.jobs.length, this.ticks.length, this.rejections.size);
    if (this.effects.length > MOST_EFFECTS || waiting > MOST_WAITING)
      this.fail(
        `a loop has started over ${MOST_EFFECTS} calls, timers or promises at one moment. Await them in the loop, so that time can pass.`,
        site ?? this.site,
      );
  }

  /** The time on the node's clock. A model without clocks ends the run. */
  get clock(): number {
    try {
      return this.context.clock;
    } catch (error) {
      return this.stop(error);
    }
  }

  /** Ends the run, even if the service catches the error. */
  stop(error: unknown): never {
    this.failure ??= { error };
    throw this.failure.error;
  }

  /** Ends the run with a mistake at a place in the user's code. */
  fail(message: string, site: Site = this.site, cause?: unknown): never {
    return this.stop(Object.assign(createMistake(this.name, site, message, { cause }), { site }));
  }

  /** As in Node, ticks and promise jobs take turns, and each queue runs until it is empty. */
  private drain(): void {
    let queue: "ticks" | "jobs" = "ticks";
    for (let count = 0; this.ticks.length + this.jobs.length > 0;) {
      if (this[queue].length === 0) queue = queue === "ticks" ? "jobs" : "ticks";
      const jobs = this[queue];
      this[queue] = [];
      for (const job of jobs) {
        this.answerLine = null;
        job();
        if (this.failure !== null) throw this.failure.error;
      }
      this.checkBacklog(null);
      count += jobs.length;
      if (count > MOST_JOBS)
        this.fail(
          "promises continue each other without end, so no time passes and no message arrives. Wait for a timer or a call in each round.",
        );
    }
  }

  private failUnhandled({ reason, site }: Rejection): never {
    if (isBug(reason)) this.stop(reason);
    return this.fail(
      `nothing handles the rejection “${wordsOf(reason)}”, which would end a real process. Catch it with try and catch, or with .catch().`,
      site,
      reason,
    );
  }
}

/** Whether an error means that the program is wrong, rather than that something has failed. */
export function isBug(error: unknown): boolean {
  const { name, message } = Object(error) as Error;
  return (
    ["TypeError", "ReferenceError", "RangeError", "Mistake"].includes(name) &&
    !["fetch failed", "terminated"].includes(message)
  );
}

export function wordsOf(reason: unknown): string {
  try {
    return String(reason).slice(0, 200);
  } catch {
    return "a value without a description";
  }
}
