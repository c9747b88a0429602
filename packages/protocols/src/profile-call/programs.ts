/**
 * A page of three calls, in sequence or in parallel: the effect on latency and success. Calls fail independently, and a
 * failure takes as long as an answer. In parallel, the latency is that of the slowest call instead of the sum. The
 * success rate is the same; only fallbacks improve it.
 */
import { draw, type Latency, Mistake, sampler, stream } from "@lightcone/simulation";
import {
  checkedOptions,
  orInfinity,
  requireRanges,
  share,
  whole,
  zeroOrMore,
} from "@lightcone/simulation/parts";

export type Program = {
  readonly order: "sequential" | "parallel";
  /** The timeout of each call; Infinity for none. */
  readonly timeoutMs: number;
  /** Whether the page can do without the second and the third call. */
  readonly hasFallbacks: boolean;
};

export type Calls = { readonly latency: Latency; readonly failure: number };

const timeouts = orInfinity(zeroOrMore, "to wait forever");

/**
 * Simulates pages. Returns their latencies in milliseconds, sorted, and the number of successes.
 *
 * @example
 * playProgram(
 *   { order: "parallel", timeoutMs: 200, hasFallbacks: true },
 *   { latency: logNormal({ medianMs: 30, sigma: 0.8 }), failure: 0.01 },
 *   1_000,
 *   1,
 * ).successes;
 */
export function playProgram(program: Program, calls: Calls, trials: number, seed: number) {
  checkedOptions("playProgram", program, {
    order: ["sequential", "parallel"],
    timeoutMs: "any",
    hasFallbacks: "flag",
  });
  checkedOptions("playProgram", calls, ["latency", "failure"]);
  requireRanges("playProgram", {
    timeoutMs: [program.timeoutMs, timeouts],
    failure: [calls.failure, share],
    trials: [trials, whole(1, 100_000_000)],
  });
  const sample = sampler(calls.latency);
  const time = stream(seed, "time");
  const part = stream(seed, "part");
  const outcome = stream(seed, "outcome");
  const latencies = new Float64Array(trials);
  let successes = 0;
  for (let trial = 0; trial < trials; trial++) {
    let sum = 0;
    let longest = 0;
    let isSuccess = true;
    for (let call = 0; call < 3; call++) {
      const place = 3 * trial + call;
      const ms = sample(draw(time, place), draw(part, place)) / 1000;
      const isAnswered = ms <= program.timeoutMs && draw(outcome, place) >= calls.failure;
      if (!isAnswered && (call === 0 || !program.hasFallbacks)) isSuccess = false;
      const waited = Math.min(ms, program.timeoutMs);
      sum += waited;
      longest = Math.max(longest, waited);
    }
    latencies[trial] = program.order === "sequential" ? sum : longest;
    if (isSuccess) successes++;
  }
  return { latencies: latencies.sort(), successes };
}

/**
 * The quantile of sorted samples: the share `part` of them is at most this large.
 *
 * @example
 * quantileOf(Float64Array.of(10, 20, 30, 40, 500), 0.5);
 */
export function quantileOf(sorted: Float64Array, part: number): number {
  if (sorted.length === 0) throw new Mistake("quantileOf has no samples: give at least one.");
  requireRanges("quantileOf", { share: [part, share] });
  return sorted[Math.max(0, Math.ceil(part * sorted.length) - 1)]!;
}
