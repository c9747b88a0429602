/**
 * A lock built from ZooKeeper's operations — Hunt et al., 2010, §2.4. A client that wants the lock creates an ephemeral
 * sequential znode, and holds the lock when its znode is the first. The lock protects a counter, which the holder reads and
 * writes a while later.
 */
import type { Delay } from "@lightcone/simulation";
import { checkedOptions, delayRules } from "@lightcone/simulation/parts";
import type { Program, Wish } from "./client.ts";
import { detailOf, type Operation, type Result } from "./operations.ts";

/** The initial znodes that the lock needs. */
export const lockAndCounter = { "/lock": null, "/counter": 0 };

/** The znode to wait for, given all znodes of the lock, sorted, and the client's own; null for the holder. */
export type WaitFor = (children: readonly string[], own: string) => string | null;

/** Waits for the znode before the client's own, so that a release wakes only one client. */
export const theOneBefore: WaitFor = (children, own) => children[children.indexOf(own) - 1] ?? null;

/**
 * Waits for the holder. Each release wakes all clients (the herd effect), and all except one have to wait again.
 *
 * @example
 * theHolder(["n-1", "n-2", "n-3"], "n-3");
 */
export const theHolder: WaitFor = ([holder], own) => (holder === own ? null : holder!);

type Memory = {
  readonly left: number; //             how many more times it wants the lock
  readonly own: string | null; //       its znode
  readonly counter: number | null; //   the counter that it has read, while it holds the lock
  readonly isExpired?: true; //         it has no session, and ignores results from the last one
};

/**
 * A program for `sessions` that takes a lock with ephemeral, sequential znodes. It needs the znodes
 * `lockAndCounter`.
 *
 * @example
 * simulate(zookeeper({ znodes: lockAndCounter }), {
 *   nodes: 3,
 *   model: systemModel({ timing: asynchronous({ medianMs: 5 }), links: links({ fifo: true }) }),
 *   workload: sessions({ clients: 2, program: locking() }),
 *   until: { timeMs: 2_000 },
 * }).history;
 */
export function locking(
  options: {
    readonly times?: number;
    readonly holdMs?: number;
    readonly waitFor?: WaitFor;
    readonly think?: Delay;
  } = {},
): Program<never> {
  const {
    times = 1,
    holdMs = 20,
    waitFor = theOneBefore,
    think = { afterMs: 10 },
  } = checkedOptions("locking", options, {
    times: "number",
    holdMs: "number",
    waitFor: "function",
    think: delayRules,
  });
  const queue: Wish = { ask: { f: "children", path: "/lock" } };
  const enter: Wish = {
    ask: { f: "create", path: "/lock/n-", ephemeral: true, sequential: true },
  };
  /**
   * Finds out whether the znode was created before the connection broke. With a second znode the client would wait for itself
   * (ZOOKEEPER-1262). The sync comes first for two reasons: the new server may not have the znode yet, and after a write on the
   * new connection the old one can no longer create it.
   */
  const lookForOwn: Wish = { ask: [{ f: "sync" }, { f: "ephemerals", path: "/lock/n-" }] };

  const next = (memory: Memory, operation: Operation, result: Result): readonly [Memory, ...Wish[]] => {
    const { own, left } = memory;
    if (operation.f === "create") return [{ ...memory, own: detailOf<string>(result, "path") }, queue];
    if (operation.f === "ephemerals") {
      const [found] = detailOf<string[]>(result, "paths") ?? [];
      return found === undefined ? [memory, enter] : [{ ...memory, own: found }, queue];
    }
    if (operation.f === "children") {
      const before = waitFor(detailOf<string[]>(result, "children") ?? [], own!);
      return [
        memory,
        { ask: before ? { f: "exists", path: before, watch: true } : { f: "get", path: "/counter" } },
      ];
    }
    // The znode before it may be gone already. Otherwise the watch will fire.
    if (operation.f === "exists") return detailOf(result, "exists") ? [memory] : [memory, queue];
    if (operation.f === "get")
      return [{ ...memory, counter: detailOf<number>(result, "data") }, { wait: { afterMs: holdMs } }];
    if (operation.f === "set") return [{ ...memory, counter: null }, { ask: { f: "delete", path: own! } }];
    return [{ left: left - 1, own: null, counter: null }, ...(left > 1 ? [{ wait: think }] : [])];
  };

  const program: Program<Memory> = {
    initial: { left: times, own: null, counter: null },
    on(memory, heard) {
      switch (heard.type) {
        case "connected": {
          const { isExpired: _, ...awake } = memory;
          return memory.left > 0 ? [awake, { wait: think }] : [awake];
        }
        case "awake":
          if (memory.isExpired) return [memory];
          return [
            memory,
            memory.counter === null
              ? enter
              : { ask: { f: "set", path: "/counter", data: memory.counter + 1 } },
          ];
        case "event":
          return [memory, queue];
        case "result":
          return next(memory, heard.operation, heard.result);
        // A client that does not know the result of a request repeats it. That is harmless, except when it creates a znode.
        case "lost": {
          if (memory.isExpired) return [memory];
          const { f } = heard.operation;
          return [memory, f === "create" || f === "ephemerals" ? lookForOwn : { ask: heard.operation }];
        }
        // The znode is gone, and with it the lock. If the client had just set the counter, it will count twice.
        case "expired":
          return [{ ...memory, own: null, counter: null, isExpired: true }];
      }
    },
  };
  return program as unknown as Program<never>;
}
