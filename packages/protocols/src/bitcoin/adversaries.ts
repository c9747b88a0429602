/**
 * Miners that keep their blocks secret. To use one: `simulate(..., { byzantine: { M: selfishMiner(options) } })`.
 * They need no forged signature and no invalid block: everything they show is valid, only late.
 */
import { defineProtocol, type NodeId, type Protocol } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { bitcoin, mainnet, standardRules } from "./bitcoin.ts";
import { accept } from "./chain.ts";
import { foundBlock, mine } from "./mining.ts";
import { bitcoinOptions } from "./option-rules.ts";
import {
  type Bitcoin,
  broadcast,
  type Hash,
  type Message,
  type Options,
  type Placed,
  send,
  type State,
  type Timer,
} from "./state.ts";

type Miner<State> = Protocol<State, Message, Timer>;

/** A miner with a secret branch. `hidden` lists its blocks that no other node has seen, oldest first. */
export type Secretive = State & { readonly hidden: readonly Hash[] };

/** An honest node with additional state. Its handlers pass on the fields that they do not know. */
export function withMore<More extends object>(honest: Miner<State>, more: More): Miner<State & More> {
  const init: Miner<State>["init"] = (context) => {
    const [state, ...effects] = honest.init(context);
    return [{ ...state, ...more }, ...effects];
  };
  return { ...honest, init } as unknown as Miner<State & More>;
}

/** An honest node that neither asks for chains nor describes its own, because that would reveal its secret blocks. */
export function secretiveNode(given: Partial<Options>): Miner<State> {
  const honest = bitcoin({ ...given, reconnectMs: null });
  return {
    ...honest,
    onMessage: {
      ...honest.onMessage,
      getheaders(state, message, context) {
        const [next, ...effects] = honest.onMessage.getheaders(state, message, context);
        const wanted = effects.filter(
          (effect) => effect.type !== "send" || effect.message.type !== "headers",
        );
        return [next, send(context.from, { type: "headers", hashes: [] }), ...wanted];
      },
    },
  };
}

/** The end of the best chain that the other nodes can know. */
export const publicTip = ({ blocks, hidden }: Secretive): Placed =>
  Object.values(blocks).reduce((best, placed) =>
    placed.work > best.work && !hidden.includes(placed.block.hash) ? placed : best,
  );

/** Sends the blocks themselves. Offering them first would lose the time until the others ask. */
export const publish = (blocks: State["blocks"], hashes: readonly Hash[], to: readonly NodeId[]) =>
  hashes.flatMap((hash) => broadcast(to, { type: "block", block: blocks[hash]!.block }));

/** Keeps every block it finds secret forever. The chain loses its hash power and grows more slowly. */
export function withholdingMiner(given: Partial<Options> = {}): Miner<State> {
  const honest = secretiveNode(checkedOptions("withholdingMiner", given, bitcoinOptions));
  return defineProtocol<State, Message, Timer>({
    ...honest,
    onTimer: {
      ...honest.onTimer,
      mine(state, context) {
        const [next, ...effects] = honest.onTimer.mine(state, context);
        return [next, ...effects.filter(({ type }) => type !== "send")];
      },
    },
  });
}

/** Whether the active chain ends with a block of this node and another block has the same height. */
function isOwnTipContested({ blocks, tip }: State, node: NodeId): boolean {
  const { block, height } = blocks[tip]!;
  const level = Object.values(blocks).filter((placed) => placed.height === height);
  return block.transactions[0]?.by === node && level.length > 1;
}

/**
 * Eyal and Sirer, "Majority is not enough", FC 2014, Algorithm 1: shows a block only when the others find one, which
 * wastes their work. If two blocks compete, the topology determines γ, the share of the other miners that see the
 * selfish miner's block first.
 */
export function selfishMiner(chosen: Partial<Options> = {}): Miner<Secretive> {
  const given = checkedOptions("selfishMiner", chosen, bitcoinOptions);
  const self: Bitcoin = { options: { ...mainnet, ...given }, rules: standardRules };
  const honest = withMore(secretiveNode(given), { hidden: [] as readonly Hash[] });
  return defineProtocol<Secretive, Message, Timer>({
    ...honest,
    onTimer: {
      ...honest.onTimer,
      mine(state, context) {
        const isRace = state.hidden.length === 0 && isOwnTipContested(state, context.self);
        const block = foundBlock(self, state, state.tip, state.mempool, context);
        const next = { ...state, ...accept(self, { ...state, mined: state.mined + 1 }, block, context.self) };
        const search = mine(self, next, next.tip, context);
        if (isRace)
          return [
            { ...next, hidden: [] },
            ...search,
            ...publish(next.blocks, [block.hash], context.neighbors),
          ];
        return [{ ...next, hidden: [...state.hidden, block.hash] }, ...search];
      },
    },
    onMessage: {
      ...honest.onMessage,
      block(state, message, context) {
        const [next, ...effects] = honest.onMessage.block(state, message, context);
        if (next.tip !== state.tip) return [{ ...next, hidden: [] }, ...effects];
        const { height } = publicTip(next);
        if (height === publicTip(state).height) return [next, ...effects]; // the public chain has not grown
        const isClose = next.blocks[next.tip]!.height - height <= 1;
        const shown = state.hidden.filter((hash) => isClose || next.blocks[hash]!.height <= height);
        const hidden = state.hidden.filter((hash) => !shown.includes(hash));
        return [{ ...next, hidden }, ...effects, ...publish(next.blocks, shown, context.neighbors)];
      },
    },
  });
}
