/**
 * The latencies of the four messages of a write and a read: W (the write), A (its acknowledgement), R (the read) and S (its
 * response). Fitted to measurements in production, Bailis et al. (2012), table 3.
 * The paper prints 3.35 for the exponent of YMMR's writes; its authors' simulator has 3.5, and only that gives the 89.3 % of the
 * paper's text. So we use 3.5.
 */
import { exponential, type Latency, mixture, pareto } from "@lightcone/simulation";

export type Profile = {
  readonly W: Latency;
  readonly A: Latency;
  readonly R: Latency;
  readonly S: Latency;
  /** The extra latency to and from replicas that are not at the coordinator's site. */
  readonly awayMs: number;
};

/** A mixture of a Pareto distribution, with probability `weight`, and an exponential one with a rate per millisecond. */
const paretoAndExponential = (weight: number, scaleMs: number, alpha: number, rate: number): Latency =>
  mixture([
    { weight, latency: pareto({ scaleMs, alpha }) },
    { weight: 1 - weight, latency: exponential({ meanMs: 1 / rate }) },
  ]);

const sameForAll = (latency: Latency): Profile => ({
  W: latency,
  A: latency,
  R: latency,
  S: latency,
  awayMs: 0,
});

const ssd = paretoAndExponential(0.9122, 0.235, 10, 1.66);
const disk: Profile = { ...sameForAll(ssd), W: paretoAndExponential(0.38, 1.05, 1.51, 0.183) };

export const profiles = {
  /** LinkedIn with solid-state disks. */
  "lnkd-ssd": sameForAll(ssd),
  /** LinkedIn with spinning disks. */
  "lnkd-disk": disk,
  /** Yammer. */
  ymmr: {
    ...sameForAll(paretoAndExponential(0.982, 1.5, 3.8, 0.0217)),
    W: paretoAndExponential(0.939, 3, 3.5, 0.0028),
  },
  /** LinkedIn's spinning disks at three sites, 75 ms from each other. */
  wan: { ...disk, awayMs: 75 },
} as const satisfies Record<string, Profile>;

export type ProfileName = keyof typeof profiles;
