import type { Attempt } from "./attempt-chain.ts";
import type { Answer, Part, Round } from "./work.ts";

/** The workers of a host. Each of them has the chain to run. */
export type WorkerPool = {
  /** The largest number of helpers at a time. */
  readonly size: number;
  /** Runs the chain with the given answers (`attemptChain`). */
  attempt(answers: readonly Answer[]): Promise<Attempt>;
  /** Starts a helper: a worker that runs the chain up to the first work without an answer (`reachWork`). */
  acquire(answers: readonly Answer[]): PoolWorker;
};

export type PoolWorker = {
  compute(from: number, count: number): Promise<Part>;
  /** Plays one round as a member of a team. The result is its message, or the outcome of the whole work. */
  play?(round: Round): Promise<Int32Array | Part>;
  /** Stops the helper, even while it computes. The promise of its current part need not settle then. */
  release(): void;
};
