/**
 * The scope of an exploration: the number of blocks that each node may find, and an optional payment. All orders of
 * events are explored.
 */
import {
  asynchronous,
  closedLoop,
  type NodeId,
  type NodeView,
  perfectClocks,
  systemModel,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { type Handlers, withHandlers } from "../shared/changed-handlers.ts";
import { bitcoin, standardRules } from "./bitcoin.ts";
import type { Options, Rules, State } from "./state.ts";

export type Scene = {
  /** The number of blocks that each node may find. */
  readonly blocks: Readonly<Record<NodeId, number>>;
  /** The amount that A pays B, once. */
  readonly pays?: number;
  readonly options?: Partial<Options>;
  /** The values that a clock may show, at any time. */
  readonly clockReadingsMs?: readonly number[];
};

/**
 * The protocol in that scene, with changed rules or handlers, and the options for `explore(protocol, options)`. A
 * coinbase can be spent in the next block.
 *
 * @example
 * const { protocol, options } = stage({ blocks: { Ann: 1, Bob: 1 } });
 * explore(protocol, options);
 */
export function stage(
  scene: Scene,
  rules: Partial<Rules> = {},
  handlers: Handlers<ReturnType<typeof bitcoin>> = {},
) {
  const {
    blocks,
    pays,
    options = {},
    clockReadingsMs = [0],
  } = checkedOptions("stage", scene, {
    blocks: "object",
    pays: "number",
    options: "object",
    clockReadingsMs: "list",
  });
  const workload = closedLoop({
    clients: 1,
    operations: 1,
    at: "A",
    think: { afterMs: 0 },
    mix: [{ operation: { f: "pay", to: "B", amount: pays ?? 0 } }],
  });
  return {
    protocol: withHandlers(
      bitcoin({ maturity: 1, confirmations: 2, ...options }, { ...standardRules, ...rules }),
      handlers,
    ),
    options: {
      nodes: Object.keys(blocks),
      model: systemModel({ timing: asynchronous(), clocks: perfectClocks }),
      ...(pays === undefined ? {} : { workload }),
      bounds: {
        clockReadingsMs,
        timers: {
          [`blocks: ${Object.values(blocks).join(", ")}`]: (
            { id, state }: NodeView<State>,
            { name }: { readonly name: string },
          ) => name !== "mine" || state.mined < blocks[id]!,
        },
      },
    },
  };
}
