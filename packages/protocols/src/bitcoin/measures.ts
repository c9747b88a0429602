/**
 * A measure of agreement — Garay, Kiayias and Leonardos, "The Bitcoin backbone protocol", EUROCRYPT 2015.
 * In Bitcoin it holds only with high probability and for some parameters, so it is measured and not asserted.
 */
import { activeChain } from "./chain.ts";
import type { State } from "./state.ts";

export type Chain = Pick<State, "blocks" | "tip">;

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
