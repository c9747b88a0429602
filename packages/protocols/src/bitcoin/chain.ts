/** The tree of blocks, and the chain with the most work in it — Nakamoto, 2008, §4 and §5. */
import { filtered } from "../shared/filtered.ts";
import { cached } from "../shared/cached.ts";
import { connect, selectValid } from "./coins.ts";
import type { Bitcoin, Block, Blocks, Coins, Hash, Placed, State, Transaction } from "./state.ts";

export const genesis: Hash = "genesis";

/** The genesis block pays nobody, and every node has it. */
export const firstBlocks: Blocks = {
  [genesis]: {
    block: { hash: genesis, previous: "", timeMs: 0, difficulty: 1, transactions: [] },
    height: 0,
    work: 0,
  },
};

/** The chain that ends with this block, without the genesis block. */
export function chainTo(blocks: Blocks, tip: Hash): readonly Placed[] {
  const chain: Placed[] = [];
  for (let at = blocks[tip]!; at.height > 0; at = blocks[at.block.previous]!) chain.push(at);
  return chain.reverse();
}

/**
 * The blocks of the chain that a node follows.
 *
 * @example
 * const _run = simulate(bitcoin(), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 1_000 }), clocks: perfectClocks }),
 *   until: { timeMs: 3_600_000 },
 * });
 * activeChain(_run.worldAt(_run.metrics.events - 1).nodes[0]!.state!).map(({ block }) => block.hash);
 */
export const activeChain = ({ blocks, tip }: Pick<State, "blocks" | "tip">): readonly Placed[] =>
  chainTo(blocks, tip);

/** The first missing ancestor of an orphan. */
export function missingBefore({ orphans }: Pick<State, "orphans">, hash: Hash): Hash {
  let at = hash;
  while (orphans[at]) at = orphans[at]!.previous;
  return at;
}

/**
 * The number of blocks from the transaction's own to the tip; 0 if it is not in the active chain.
 *
 * @example
 * const _run = simulate(bitcoin({ maturity: 1 }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous(), clocks: perfectClocks }),
 *   workload: scripted([{ client: "c1", atMs: 3_600_000, at: "A", operation: { f: "pay", to: "B", amount: 1 } }]),
 *   until: { timeMs: 7_200_000 },
 * });
 * confirmationsOf(_run.worldAt(_run.metrics.events - 1).nodes[1]!.state!, "A/c1-1");
 */
export function confirmationsOf(state: Pick<State, "blocks" | "tip">, id: string): number {
  const at = activeChain(state).find(({ block }) => block.transactions.some((one) => one.id === id));
  return at ? state.blocks[state.tip]!.height - at.height + 1 : 0;
}

/** Whether a node already has a transaction, in a block or in the mempool. */
export const isKnown = (state: State, id: string): boolean =>
  state.mempool.some((transaction) => transaction.id === id) || confirmationsOf(state, id) > 0;

const emptyCoinCache = (_: Bitcoin) => new WeakMap<Placed, Coins>();

/** The coins after each block, cached because competing chains share most of their blocks. */
const cachedCoins = cached(emptyCoinCache);

export function coinsAfter(self: Bitcoin, blocks: Blocks, tip: Hash): Coins {
  const after = cachedCoins(self);
  const missing: Placed[] = [];
  let at = blocks[tip]!;
  for (; at.height > 0 && !after.has(at); at = blocks[at.block.previous]!) missing.push(at);
  return missing.reduceRight<Coins>(
    (coins, placed) => {
      const next = connect(self, coins, placed.block, placed.height)!;
      after.set(placed, next);
      return next;
    },
    after.get(at) ?? {},
  );
}

/** Adds a block to the tree, and then the orphans that waited for it. An invalid block changes nothing. */
export function accept(self: Bitcoin, state: State, block: Block, node: string): State {
  if (block.hash in state.blocks) return state;
  const before = state.blocks[block.previous];
  if (!before) return { ...state, orphans: { ...state.orphans, [block.hash]: block } };

  const height = before.height + 1;
  const known = block.previous === state.tip ? state.coins : coinsAfter(self, state.blocks, block.previous);
  const coins = connect(self, known, block, height);
  if (coins === null || block.difficulty !== self.rules.difficultyAfter(before, state.blocks, self.options))
    return state;

  const placed: Placed = { block, height, work: before.work + block.difficulty };
  cachedCoins(self).set(placed, coins);
  const orphans = filtered(state.orphans, (hash) => hash !== block.hash);
  const grown = { ...state, blocks: { ...state.blocks, [block.hash]: placed }, orphans };
  const isBetter = self.rules.isBetter(placed, state.blocks[state.tip]!);
  const next = isBetter ? activate(self, grown, placed, coins, node) : grown;
  const waiting = Object.values(orphans).filter(({ previous }) => previous === block.hash);
  return waiting.reduce((so, orphan) => accept(self, so, orphan, node), next);
}

/** Makes this block the tip. Transactions that only the old chain had return to the mempool, if they are still valid. */
function activate(self: Bitcoin, state: State, { block, height }: Placed, coins: Coins, node: string): State {
  const back = block.previous === state.tip ? [] : removedTransactions(state, block.hash);
  const candidates = [...self.rules.returned(back), ...state.mempool];
  const { transactions: mempool } = selectValid(self, coins, candidates, height + 1);
  return deliver({ ...state, tip: block.hash, coins, mempool }, self.options.confirmations, node);
}

function removedTransactions(state: State, tip: Hash): readonly Transaction[] {
  const stays = new Set(chainTo(state.blocks, tip).map(({ block }) => block.hash));
  const leaves = activeChain(state).filter(({ block }) => !stays.has(block.hash));
  return leaves.flatMap(({ block }) => block.transactions.slice(1));
}

/** A merchant hands over the goods once a payment has enough confirmations. */
function deliver(state: State, confirmations: number, node: string): State {
  const confirmed = activeChain(state).slice(
    0,
    Math.max(0, state.blocks[state.tip]!.height - confirmations + 1),
  );
  const fresh = confirmed
    .filter(({ block }) => block.transactions.length > 1)
    .flatMap(({ block }) => block.transactions.slice(1))
    .filter(
      ({ id, by, pays }) =>
        by !== node && pays.some(({ to }) => to === node) && !state.delivered.includes(id),
    )
    .map(({ id }) => id);
  return fresh.length === 0 ? state : { ...state, delivered: [...state.delivered, ...fresh].sort() };
}
