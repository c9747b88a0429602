import type { Attempt } from "@lightcone/checkers/impossibility";
import type { Workload } from "@lightcone/simulation";
import type { Failures, Size, Timing } from "./settings.ts";

export type Bit = 0 | 1;

/** The clients that propose values if the nodes do not, one on each side of a partition. */
export const clients = ["first client", "second client"] as const;

/** A protocol for a cluster of a given size, as an attempt to decide between 0 and 1. */
export type Built = Attempt<never, never, never> & {
  /**
   * The number of correct nodes that must decide; all of them by default. A service must answer its clients, but some
   * replicas may receive the decision much later.
   */
  readonly deciders?: number;
  /** Whether links must keep the order of messages, like those of TCP. */
  readonly isFifo?: boolean;
  /** The clients that propose values if the nodes do not. `wanted` has the value of each client. */
  readonly clients?: (wanted: readonly [Bit, Bit]) => Workload;
};

/**
 * The guarantee that the authors prove for a protocol: it is safe and live with these timings and failures and at least
 * this many nodes. If no delay is bounded, it is safe, but live only if it tosses coins.
 */
export type Guarantee = {
  readonly timings: readonly Timing[];
  readonly failures: readonly Failures[];
  readonly nodes: (faulty: number) => number;
};

/** An agreement protocol of the course. */
export type Candidate = {
  readonly name: string;
  readonly guarantees: Guarantee;
  /** True for broadcast: only the first node has an input, and all nodes must decide it. */
  readonly isBroadcast?: boolean;
  /** Whether the protocol needs unforgeable signatures. */
  readonly signs?: boolean;
  /** Whether nodes toss coins. Then no schedule keeps them undecided forever, and the FLP theorem does not apply. */
  readonly tossesCoins?: boolean;
  readonly build: (size: Size) => Built;
};

/** Converts an attempt with any types to a `Built`. */
export const built = <State, Message extends { readonly type: string }, Timer extends string>(
  attempt: Attempt<State, Message, Timer>,
  more: Pick<Built, "clients" | "deciders" | "isFifo"> = {},
): Built => ({ ...(attempt as unknown as Built), ...more });
