/** A program that runs one operation after another, with a pause before each. */
import type { Delay, NodeId } from "@lightcone/simulation";
import { checkedOptions, delayRules } from "@lightcone/simulation/parts";
import type { Program, Wish } from "./client.ts";
import type { Operation } from "./operations.ts";

type Asked = Operation | readonly Operation[];

/**
 * A program for `sessions` that requests a fixed number of operations.
 *
 * @example
 * const _program = script({ operations: 2, operation: (n) => ({ f: "set", path: "/x", data: n }) });
 * simulate(zookeeper({ znodes: { "/x": 0 } }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 5 }), links: links({ fifo: true }) }),
 *   workload: sessions({ clients: 1, program: _program }),
 *   until: { timeMs: 2_000 },
 * }).history;
 */
export const script = (options: {
  readonly operations: number;
  /** The nth operation, starting at 1, or several that are requested at once. */
  readonly operation: (n: number, client: NodeId) => Asked;
  readonly think?: Delay;
}): Program<never> => {
  const {
    operations,
    operation,
    think = { afterMs: 10 },
  } = checkedOptions("script", options, { operations: "number", operation: "function", think: delayRules });
  const program: Program<number> = {
    initial: 0,
    on(begun, heard, self) {
      const next: Wish[] = begun < operations ? [{ wait: think }] : [];
      switch (heard.type) {
        case "awake":
          return [begun + 1, { ask: operation(begun + 1, self) }];
        case "connected":
          return begun === 0 ? [begun, ...next] : [begun];
        case "result":
        case "lost":
          return [begun, ...next];
        case "event":
        case "expired":
          return [begun];
      }
    },
  };
  return program as unknown as Program<never>;
};
