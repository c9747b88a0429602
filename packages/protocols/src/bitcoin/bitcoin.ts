/**
 * Bitcoin — Nakamoto, "Bitcoin: a peer-to-peer electronic cash system", 2008. Nodes agree on an order of payments
 * without a list of participants: the chain with the most work counts.
 * Left out: scripts, Merkle trees and light clients (§7, §8), privacy (§10), halving of the subsidy, size limits, rules
 * about block times, peer discovery, compact blocks, replacing a payment by one with a higher fee, wallets that resend
 * a payment while they run, and pruning.
 * Departs from the paper and the client: a hash is a name that only its miner can give, a timer replaces the search for
 * one, and the field `by` replaces signatures. A node checks a block when it joins the tree, not when its chain wins.
 * It requests missing blocks one by one, from every neighbor that offers them. There are no pings, so a node notices a
 * broken connection only with the option `reconnectMs`.
 */
import { type Context, defineProtocol, type NodeId } from "@lightcone/simulation";
import { checkedOptions, checkRules } from "@lightcone/simulation/parts";
import { atomicWrites, intactData } from "../shared/assumptions.ts";
import { accept, firstBlocks, genesis, isKnown, missingBefore } from "./chain.ts";
import { selectValid } from "./coins.ts";
import { connect, headers, markingConnected, offerTip, onSilence } from "./connections.ts";
import { difficultyAfter } from "./difficulty.ts";
import { foundBlock, mine } from "./mining.ts";
import { bitcoinOptions } from "./option-rules.ts";
import { properties } from "./properties.ts";
import {
  type Bitcoin,
  type Block,
  broadcast,
  type Message,
  type Options,
  refuse,
  reply,
  type Rules,
  send,
  type State,
  type Step,
  sync,
  type Timer,
  type Transaction,
} from "./state.ts";
import { type Pay, payment } from "./wallet.ts";
import { label, view } from "./view.ts";

export const standardRules: Rules = {
  /** §5: of two chains with equal work, a node keeps the one it saw first. */
  isBetter: (candidate, tip) => candidate.work > tip.work,
  maySpend: (coin, by, height, maturity) =>
    coin?.to === by && (coin.mined === null || height - coin.mined >= maturity),
  difficultyAfter,
  without: (coins, spent) =>
    Object.fromEntries(Object.entries(coins).filter(([name]) => !spent.includes(name))),
  reward: (subsidy, fees) => subsidy + fees,
  returned: (transactions) => transactions,
};

export const mainnet: Options = {
  power: null,
  spacingMs: 600_000,
  retargetEvery: 2_016,
  subsidy: 50,
  maturity: 100,
  confirmations: 6,
  reconnectMs: null,
};

export const firstState: State = {
  blocks: firstBlocks,
  orphans: {},
  tip: genesis,
  coins: {},
  mempool: [],
  mined: 0,
  delivered: [],
};

/**
 * Handles a new block. If it ends a better chain, the node mines on top of it and offers it to its neighbors, except
 * the sender.
 */
export function receiveBlock(
  self: Bitcoin,
  state: State,
  block: Block,
  context: Context,
  from: NodeId | null,
): Step {
  const next = accept(self, state, block, context.self);
  if (next.tip === state.tip) return [next];
  const others = context.neighbors.filter((node) => node !== from);
  const [told, ...offers] = offerTip(self, next, others);
  return [told, ...mine(self, next, next.tip, context), ...offers];
}

/** Handles a new transaction. A node keeps the first one it sees, and ignores those that conflict with it. */
export function receiveTransaction(
  self: Bitcoin,
  state: State,
  transaction: Transaction,
  offerTo: readonly NodeId[],
): Step {
  if (state.mempool.some(({ id }) => id === transaction.id)) return [state];
  const height = state.blocks[state.tip]!.height + 1;
  const { transactions } = selectValid(self, state.coins, [...state.mempool, transaction], height);
  if (!transactions.includes(transaction)) return [state];
  const offers = broadcast(offerTo, { type: "inv", what: "tx", id: transaction.id });
  return [{ ...state, mempool: transactions }, ...offers];
}

/**
 * The Bitcoin protocol: nodes mine blocks, pass them on, and follow the chain with the most work.
 *
 * @example
 * simulate(bitcoin(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 1_000 }), clocks: perfectClocks }),
 *   until: { timeMs: 3_600_000 },
 * });
 */
export function bitcoin(given: Partial<Options> = {}, rules: Rules = standardRules) {
  checkRules("bitcoin", rules, standardRules);
  const self: Bitcoin = {
    options: { ...mainnet, ...checkedOptions("bitcoin", given, bitcoinOptions) },
    rules,
  };

  return defineProtocol<State, Message, Timer>({
    name: "Bitcoin",
    view,
    label,
    assumes: { ...intactData, ...atomicWrites },

    init: (context) => [firstState, ...mine(self, firstState, genesis, context)],

    onTimer: {
      mine(state, context) {
        const block = foundBlock(self, state, state.tip, state.mempool, context);
        const [next, ...effects] = receiveBlock(
          self,
          { ...state, mined: state.mined + 1 },
          block,
          context,
          null,
        );
        return [next, sync(), ...effects];
      },
      silence: (state, context) => onSilence(self, state, context),
    },

    onMessage: markingConnected({
      ...headers,
      inv(state, { what, id }, { from }) {
        if (what === "block" ? id in state.blocks : isKnown(state, id)) return [state];
        const wanted = what === "block" ? missingBefore(state, id) : id;
        return [state, send(from, { type: "getdata", what, id: wanted })];
      },

      getdata(state, { what, id }, { from }) {
        if (what === "block") {
          const placed = state.blocks[id];
          return placed ? [state, send(from, { type: "block", block: placed.block })] : [state];
        }
        const transaction = state.mempool.find((one) => one.id === id);
        return transaction ? [state, send(from, { type: "tx", transaction })] : [state];
      },

      block(state, { block }, context) {
        const [next, ...effects] = receiveBlock(self, state, block, context, context.from);
        if (!(block.hash in next.orphans)) return [next, ...effects];
        const id = missingBefore(next, block.hash);
        return [next, send(context.from, { type: "getdata", what: "block", id })];
      },

      tx: (state, { transaction }, { from, neighbors }) =>
        receiveTransaction(
          self,
          state,
          transaction,
          neighbors.filter((node) => node !== from),
        ),
    }),

    onRequest(state, request, context) {
      const id = `${context.self}/${request.id}`;
      if (isKnown(state, id)) return [state, reply(request.id, id)];
      const transaction = payment(self, state, context.self, id, request.operation as Pay);
      if (transaction === null) return [state, refuse(request.id, "this cannot be paid")];
      const [next, ...offers] = receiveTransaction(self, state, transaction, context.neighbors);
      return [next, sync(), reply(request.id, id), ...offers];
    },

    // A node that restarts still has its blocks. Its wallet remembers deliveries and its own payments, or it would
    // spend the same coins again. The payments of others are gone from its mempool.
    durable: ({ orphans: _, silent: __, ...kept }) => kept,
    onRestart(kept: Omit<State, "orphans" | "silent">, context) {
      const own = kept.mempool.filter(({ by }) => by === context.self);
      const state: State = { ...kept, mempool: own, orphans: {} };
      const [next, ...questions] = connect(self, state, context);
      const offers = own.flatMap(({ id }) => broadcast(context.neighbors, { type: "inv", what: "tx", id }));
      return [next, ...mine(self, state, state.tip, context), ...questions, ...offers];
    },

    ...properties(self),
  });
}
