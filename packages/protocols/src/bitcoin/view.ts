/** How a Bitcoin node and its messages look in pictures. */
import type { StateView } from "@lightcone/simulation";
import { genesis } from "./chain.ts";
import type { Message, State } from "./state.ts";

export const view = ({ blocks, tip, mempool }: State): StateView => ({
  mempool: mempool.length === 0 ? undefined : mempool.map(({ id }) => id),
  blocks: {
    tree: Object.values(blocks).map(({ block: { hash, previous, transactions } }) => ({
      id: hash,
      parent: hash === genesis ? null : previous,
      // The first transaction only pays the miner.
      text: transactions.length > 1 ? `${hash}, ${transactions.length - 1} tx` : undefined,
    })),
    head: tip,
  },
});

export function label(message: Message): string | undefined {
  if (message.type === "block") return `block(${message.block.hash})`;
  return "id" in message ? `${message.type}(${message.id})` : undefined;
}
