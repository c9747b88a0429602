import { draw, stream } from "../chance/random.ts";
import { microseconds } from "../protocol/delay.ts";
import { Mistake, requireNumber, requireOptions } from "../values/mistake.ts";
import { checkedOptions } from "../values/options.ts";

/** How the nodes' clocks behave. Timers run at the rate of the node's own clock, but its jumps do not affect them. */
export type Clocks =
  /** There are no clocks, and reading one is a mistake. Timers still fire at some time. */
  | { readonly kind: "none" }
  | { readonly kind: "perfect" }
  /** Each clock has a constant offset of at most `offsetMs`, and runs fast or slow by at most `rho`. */
  | { readonly kind: "drifting"; readonly rho: number; readonly offsetMs: number }
  /**
   * A clock under NTP, or a worse one: it drifts, and every `everyMs` it jumps, even backward, to within `errorMs` of
   * true time.
   */
  | { readonly kind: "stepping"; readonly rho: number; readonly errorMs: number; readonly everyMs: number }
  /**
   * Intervals that contain true time (Corbett et al., "Spanner", OSDI 2012, §3): the uncertainty is `baseMs` after a
   * poll of the time masters and grows by `driftPpm` until the next one.
   */
  | {
      readonly kind: "trueTime";
      readonly baseMs: number;
      readonly driftPpm: number;
      readonly pollMs: number;
    };

/** Nodes have no clocks, and reading one is a mistake. Timers still fire eventually. */
export const noClocks: Clocks = { kind: "none" };

/** Every clock shows true time. */
export const perfectClocks: Clocks = { kind: "perfect" };

/**
 * Clocks that have a constant offset of at most `withinMs`.
 *
 * @example
 * const firstReading = defineProtocol<number>({
 *   name: "read the clock",
 *   init: ({ clock }) => [clock],
 *   onMessage: {},
 *   onTimer: {},
 * });
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), clocks: offsetClocks({ withinMs: 5 }) });
 * simulate(firstReading, { nodes: 3, model: _model }).worldAt(2).nodes.map(({ state }) => state);
 */
export const offsetClocks = (options: { withinMs: number }): Clocks => {
  const { withinMs } = checkedOptions("offsetClocks", options, { withinMs: "number" }, ["withinMs"]);
  return drifting({ rho: 0, offsetMs: withinMs });
};

/**
 * Clocks that run fast or slow by at most the share `rho`, and start up to `offsetMs` away from true time.
 *
 * @example
 * // The rounds of A take 200 ms on its own clock, but not in true time.
 * simulate(ping(), {
 *   nodes: 2,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }), clocks: drifting({ rho: 0.2 }) }),
 *   until: { timeMs: 700 },
 * });
 */
export function drifting(options: { rho: number; offsetMs?: number }): Clocks {
  const { rho, offsetMs = 0 } = numbers("drifting", { offsetMs: 0, ...options }, ["rho", "offsetMs"]);
  return { kind: "drifting", rho: rate("drifting", rho!), offsetMs };
}

/** Clocks that jump every `everyMs` to within `errorMs` of true time, even backward, and drift by `rho` in between. */
export function stepping(options: { errorMs: number; everyMs: number; rho?: number }): Clocks {
  const { rho, errorMs, everyMs } = numbers("stepping", { rho: 0, ...options }, [
    "rho",
    "errorMs",
    "everyMs",
  ]);
  if (everyMs === 0)
    throw new Mistake(
      "stepping({ everyMs }) is 0: give the milliseconds between two adjustments of the clock, such as 64000.",
    );
  return { kind: "stepping", rho: rate("stepping", rho!), errorMs: errorMs!, everyMs: everyMs! };
}

/** A clock disciplined by NTP. By default it drifts by 50 ppm and is set to within 10 ms once in 64 seconds. */
export const ntp = (
  options: { errorMs?: number | undefined; everyMs?: number | undefined; rho?: number | undefined } = {},
): Clocks => {
  const {
    errorMs = 10,
    everyMs = 64_000,
    rho = 50e-6,
  } = checkedOptions("ntp", options, { errorMs: "number", everyMs: "number", rho: "number" });
  return stepping({ errorMs, everyMs, rho });
};

/**
 * Clocks that give handlers an interval that contains true time, as `context.interval`. By default, the uncertainty
 * is 1 ms after a poll, and grows by 200 ppm until the next poll, 30 seconds later.
 *
 * @example
 * const uncertainty = defineProtocol<number>({
 *   name: "read the clock",
 *   init: ({ interval }) => [interval.latestMs - interval.earliestMs],
 *   onMessage: {},
 *   onTimer: {},
 * });
 * const _model = systemModel({ timing: synchronous({ deltaMs: 20 }), clocks: trueTime({ baseMs: 4 }) });
 * simulate(uncertainty, { nodes: 3, model: _model }).worldAt(2).nodes.map(({ state }) => state);
 */
export function trueTime(options: { baseMs?: number; driftPpm?: number; pollMs?: number } = {}): Clocks {
  requireOptions(options ?? {}, ["baseMs"], "trueTime");
  const { baseMs, driftPpm, pollMs } = numbers(
    "trueTime",
    { baseMs: 1, driftPpm: 200, pollMs: 30_000, ...options },
    ["baseMs", "driftPpm", "pollMs"],
  );
  if (pollMs === 0)
    throw new Mistake(
      "trueTime({ pollMs }) is 0: give the milliseconds between two polls of the time masters, such as 30000.",
    );
  return { kind: "trueTime", baseMs: baseMs!, driftPpm: driftPpm!, pollMs: pollMs! };
}

function numbers<Key extends string>(
  verb: string,
  options: Partial<Record<Key, number>>,
  keys: Key[],
): Record<Key, number> {
  checkedOptions(verb, options, keys);
  for (const key of keys) requireNumber(options[key], `${verb}({ ${key} })`, 0);
  return options as Record<Key, number>;
}

function rate(verb: string, rho: number): number {
  if (rho >= 1)
    throw new Mistake(
      `${verb}({ rho }) is ${rho}: give less than 1, since a clock that is slow by rho = 1 does not move. A bad quartz clock has 1e-4.`,
    );
  return rho;
}

/** An interval of milliseconds that should contain true time. */
export type TimeInterval = { readonly earliestMs: number; readonly latestMs: number };

/** One node's clock. All true times are integer microseconds. */
export type LocalClock = {
  /** The clock's time at true time `now`, in integer microseconds; null if there are no clocks. */
  read(now: number): number | null;
  /** The largest error of the reading that the node must expect, in microseconds. */
  uncertainty(now: number): number;
  /** How much true time passes while this clock advances by `duration` microseconds; at least 1. */
  trueDuration(duration: number): number;
};

/** The clock of one node. It depends only on the seed and the node's name. */
export function localClock(clocks: Clocks, seed: number, node: string): LocalClock {
  const chance = stream(seed, "clock", node);
  const signed = (index: number) => 2 * draw(chance, index) - 1;
  const none = { uncertainty: () => 0, trueDuration: (duration: number) => Math.max(1, duration) };
  switch (clocks.kind) {
    case "none":
      return { ...none, read: () => null };
    case "perfect":
      return { ...none, read: (now) => now };
    case "drifting": {
      const speed = 1 + clocks.rho * signed(0);
      const offset = Math.round(microseconds(clocks.offsetMs) * signed(1));
      return {
        read: (now) => Math.round(now * speed) + offset,
        uncertainty: () => microseconds(clocks.offsetMs),
        trueDuration: (duration) => Math.max(1, Math.round(duration / speed)),
      };
    }
    case "stepping": {
      const speed = 1 + clocks.rho * signed(0);
      const every = microseconds(clocks.everyMs);
      const error = microseconds(clocks.errorMs);
      return {
        read(now) {
          const polls = Math.floor(now / every);
          return now + Math.round(error * signed(1 + polls) + (speed - 1) * (now - polls * every));
        },
        uncertainty: () => error,
        trueDuration: (duration) => Math.max(1, Math.round(duration / speed)),
      };
    }
    case "trueTime": {
      const base = microseconds(clocks.baseMs);
      const poll = microseconds(clocks.pollMs);
      const uncertainty = (now: number) => base + Math.ceil(((now % poll) * clocks.driftPpm) / 1e6);
      return {
        ...none,
        read: (now) => now + Math.trunc(uncertainty(now) * signed(Math.floor(now / poll))),
        uncertainty,
      };
    }
  }
}

/** Describes the clocks in words. Empty if they are perfect, or if the model has none. */
export function describeClocks(clocks: Clocks): string {
  switch (clocks.kind) {
    case "none":
    case "perfect":
      return "";
    case "drifting":
      return `clocks within ${clocks.offsetMs} ms, drift ${clocks.rho}`;
    case "stepping":
      return `clocks set to within ${clocks.errorMs} ms every ${clocks.everyMs} ms, drift ${clocks.rho}`;
    case "trueTime":
      return `TrueTime, uncertainty ${clocks.baseMs} ms and ${clocks.driftPpm} ppm`;
  }
}
