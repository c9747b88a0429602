/** The attack of Nakamoto 2008, §11: a payment, and a secret chain without it. */
import { defineProtocol, type NodeId, type Protocol } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { publicTip, publish, type Secretive, secretiveNode, withMore } from "./adversaries.ts";
import { mainnet, standardRules } from "./bitcoin.ts";
import { accept, confirmationsOf } from "./chain.ts";
import { foundBlock, mine } from "./mining.ts";
import {
  type Bitcoin,
  broadcast,
  type Hash,
  type Message,
  type Options,
  type State,
  type Timer,
  type Transaction,
} from "./state.ts";
import { payment } from "./wallet.ts";

/**
 * The first payment, the second payment of the same coins, and the end of the secret branch that contains the second
 * one.
 */
type DoubleSpender = Secretive & {
  readonly attack: { readonly paid: string; readonly again: Transaction; readonly branch: Hash } | null;
  readonly isOver: boolean;
};

/**
 * Pays the merchant, and at once starts to mine a secret chain in which the same coins go back to itself. It shows that
 * chain once the merchant has handed over the goods and the chain has more work than the public one.
 */
export function doubleSpender(
  chosen: { readonly merchant: NodeId; readonly amount: number; readonly giveUpBehind: number },
  given: Partial<Options> = {},
): Protocol<DoubleSpender, Message, Timer> {
  const { merchant, amount, giveUpBehind } = checkedOptions(
    "doubleSpender",
    chosen,
    { merchant: "text", amount: "number", giveUpBehind: "number" },
    ["merchant", "amount", "giveUpBehind"],
  );
  const self: Bitcoin = { options: { ...mainnet, ...given }, rules: standardRules };
  const honest = withMore<Omit<DoubleSpender, keyof State>>(secretiveNode(given), {
    hidden: [],
    attack: null,
    isOver: false,
  });

  /** Decides after each block: start, succeed or give up. */
  function consider(state: DoubleSpender, neighbors: readonly NodeId[], node: NodeId) {
    if (state.isOver) return [state] as const;
    if (state.attack === null) {
      const paid = payment(self, state, node, `${node}/paid`, { f: "pay", to: merchant, amount });
      if (paid === null) return [state] as const;
      const pays = [{ to: node, amount: paid.pays.reduce((sum, output) => sum + output.amount, 0) }];
      const attack = { paid: paid.id, again: { ...paid, id: `${node}/again`, pays }, branch: state.tip };
      return [{ ...state, attack }, ...broadcast(neighbors, { type: "tx", transaction: paid })] as const;
    }
    const open = publicTip(state);
    const own = state.blocks[state.attack.branch]!;
    if (open.height - own.height > giveUpBehind) return [{ ...state, isOver: true, hidden: [] }] as const;
    const confirmations = confirmationsOf({ blocks: state.blocks, tip: open.block.hash }, state.attack.paid);
    if (confirmations < self.options.confirmations || own.work <= open.work) return [state] as const;
    return [
      { ...state, isOver: true, hidden: [] },
      ...publish(state.blocks, state.hidden, neighbors),
    ] as const;
  }

  return defineProtocol<DoubleSpender, Message, Timer>({
    ...honest,
    onTimer: {
      ...honest.onTimer,
      mine(state, context) {
        if (state.attack === null || state.isOver) {
          const [next, ...effects] = honest.onTimer.mine(state, context);
          const [after, ...more] = consider(next, context.neighbors, context.self);
          return [after, ...effects, ...more];
        }
        const { again, branch } = state.attack;
        const block = foundBlock(self, state, branch, [again], context);
        const next = accept(self, { ...state, mined: state.mined + 1 }, block, context.self);
        const hidden = [...state.hidden, block.hash];
        const attack = { ...state.attack, branch: block.hash };
        const [after, ...more] = consider(
          { ...state, ...next, hidden, attack },
          context.neighbors,
          context.self,
        );
        return [after, ...mine(self, after, block.hash, context), ...more];
      },
    },
    onMessage: {
      ...honest.onMessage,
      block(state, message, context) {
        const [next, ...effects] = honest.onMessage.block(state, message, context);
        const [after, ...more] = consider(next, context.neighbors, context.self);
        return [after, ...effects, ...more];
      },
    },
  });
}
