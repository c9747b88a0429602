/** A measure of fairness — Garay, Kiayias and Leonardos, "The Bitcoin backbone protocol", EUROCRYPT 2015. */
import { Mistake, type NodeId } from "@lightcone/simulation";
import { activeChain } from "../../src/bitcoin/chain.ts";
import type { Chain } from "../../src/bitcoin/measures.ts";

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
