/** Latencies as data: distributions that a model names and the kernel samples. */
import { checkParts, inverseOf } from "./distributions.ts";

export { checkLatency, describeLatency } from "./distributions.ts";

/** The distribution of the time that messages take. Pass it to `links`. */
export type Latency =
  | { readonly kind: "constant"; readonly ms: number }
  /** Every microsecond between the bounds, both included, is equally likely. */
  | { readonly kind: "uniform"; readonly betweenMs: readonly [number, number] }
  | { readonly kind: "exponential"; readonly meanMs: number }
  /** The logarithm is normally distributed with standard deviation `sigma`: 84 % take at most e^sigma times the median. */
  | { readonly kind: "logNormal"; readonly medianMs: number; readonly sigma: number }
  /**
   * P(latency > t) = (scale / t)^alpha for t above the scale. Up to alpha = 1 the mean is infinite, up to alpha = 2 the
   * variance.
   */
  | { readonly kind: "pareto"; readonly scaleMs: number; readonly alpha: number }
  /** One of several latencies, with probabilities in proportion to their weights. */
  | { readonly kind: "mixture"; readonly parts: readonly MixturePart[] }
  /** One of the samples, all equally likely. */
  | { readonly kind: "empirical"; readonly samplesMs: readonly number[] };

export type MixturePart = { readonly weight: number; readonly latency: Latency };

/** The distribution of one kind. */
export type LatencyOf<Kind extends Latency["kind"]> = Extract<Latency, { kind: Kind }>;
type Options<Kind extends Latency["kind"]> = Omit<LatencyOf<Kind>, "kind">;

/**
 * Every message takes exactly `ms`.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous(), links: links({ latency: constant({ ms: 30 }) }) }),
 *   until: { timeMs: 400 },
 * });
 */
export const constant = (options: Options<"constant">): Latency => made({ kind: "constant", ...options });

/**
 * Every delay between two bounds is equally likely.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous(), links: links({ latency: uniform({ betweenMs: [10, 60] }) }) }),
 *   until: { timeMs: 400 },
 * });
 */
export const uniform = (options: Options<"uniform">): Latency => made({ kind: "uniform", ...options });

/** Delays with an exponential distribution: most are shorter than `meanMs`, and a few are much longer. */
export const exponential = (options: Options<"exponential">): Latency =>
  made({ kind: "exponential", ...options });

/**
 * Delays whose logarithm is normally distributed. A larger `sigma` makes very slow messages more likely.
 *
 * @example
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous(), links: links({ latency: logNormal({ medianMs: 20, sigma: 0.8 }) }) }),
 *   until: { timeMs: 400 },
 * });
 */
export const logNormal = (options: Options<"logNormal">): Latency => made({ kind: "logNormal", ...options });

/** Delays of at least `scaleMs` with a heavy tail. A smaller `alpha` makes the tail heavier. */
export const pareto = (options: Options<"pareto">): Latency => made({ kind: "pareto", ...options });

/**
 * Each message takes one of several latencies, with probabilities in proportion to their weights.
 *
 * @example
 * const latency = mixture([
 *   { weight: 9, latency: constant({ ms: 10 }) },
 *   { weight: 1, latency: constant({ ms: 80 }) },
 * ]);
 * simulate(ping(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous(), links: links({ latency }) }),
 *   until: { timeMs: 400 },
 * });
 */
export const mixture = (parts: readonly MixturePart[]): Latency => made({ kind: "mixture", parts });

/** Each message takes one of the measured times, all equally likely. */
export const empirical = (options: Options<"empirical">): Latency => made({ kind: "empirical", ...options });

function made(latency: Latency): Latency {
  checkParts(latency, latency.kind, (key) =>
    key === "parts" ? latency.kind : `${latency.kind}({ ${key} })`,
  );
  return latency;
}

/** Delays are limited to 142 years, so that sums of integer microseconds stay exact even with a very heavy tail. */
const longest = 2 ** 52;

/**
 * Returns a function that draws from the distribution: integer microseconds, at least one, from two independent uniform
 * draws from [0, 1). The latency never decreases as `first` grows; `second` selects the part of a mixture.
 */
export function sampler(latency: Latency): (first: number, second: number) => number {
  const sample = inverseOf(latency);
  return (first, second) => Math.min(longest, Math.max(1, Math.round(sample(first, second))));
}
