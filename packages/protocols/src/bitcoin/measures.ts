/**
 * Measures of agreement and fairness — Garay, Kiayias and Leonardos, "The Bitcoin backbone protocol", EUROCRYPT 2015.
 * In Bitcoin they hold only with high probability and for some parameters, so they are measured and not asserted.
 */
import { Mistake, type NodeId } from "@lightcone/simulation";
import { activeChain } from "./chain.ts";
import type { State } from "./state.ts";

type Chain = Pick<State, "blocks" | "tip">;

/**
 * Common prefix: the number of blocks to remove from the end of `one` until the rest is part of `other`.
 *
 * @example
 * const _run = simulate(bitcoin(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 600_000 }), clocks: perfectClocks }),
 *   until: { timeMs: 3_600_000 },
 * });
 * const [a, b] = _run.worldAt(_run.metrics.events - 1).nodes;
 * commonPrefix(a!.state!, b!.state!);
 */
export function commonPrefix(one: Chain, other: Chain): number {
  const inOther = new Set(activeChain(other).map(({ block }) => block.hash));
  return activeChain(one).filter(({ block }) => !inOther.has(block.hash)).length;
}

/**
 * Chain quality: the share of the chain's blocks that this miner has found. The third measure, chain growth, is the
 * chain's height over time (Kiayias and Panagiotakos, "Speed-security tradeoffs in blockchain protocols", 2015).
 */
export function quality(chain: Chain, miner: NodeId): number {
  const blocks = activeChain(chain);
  if (blocks.length === 0)
    throw new Mistake(
      "The chain has no blocks, so its quality is undefined: let the run go on until a block is found.",
    );
  const own = blocks.filter(({ block }) => block.transactions[0]!.by === miner);
  return own.length / blocks.length;
}
