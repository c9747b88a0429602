/**
 * Clients that watch all changes and sometimes write. Each asks for the changes after the last revision it received. If
 * no answer comes in time, it sends the same request to the next server. The first possible change has revision 2.
 */
import {
  cleverClients,
  type Context,
  defineProtocol,
  effects,
  type Effect,
  type Request,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { Operation, Result } from "../../src/etcd/operations.ts";
import { andThen } from "../../src/shared/and-then.ts";

type Message =
  | ({ readonly type: "Request" } & Request)
  | { readonly type: "Reply"; readonly id: string; readonly result: Result };
type Timer = "patience" | "write";

type Watcher = {
  readonly next: number; //              the first revision it has not received yet
  readonly asked: number; //             the number of requests so far, including writes
  readonly watch: string | null; //      the id of the pending watch
  readonly write: string | null; //      the id of the pending write
};
type Step = readonly [Watcher, ...Effect<Message, Timer>[]];

const { send, setTimer, invoke, complete } = effects<Message, Timer>();

export function watchers(options: { readonly clients: number; readonly writes: number }): Workload {
  const { clients, writes } = checkedOptions("watchers", options, { clients: "number", writes: "number" }, [
    "clients",
    "writes",
  ]);
  /** Sends a new request. An older pending request of the same kind is given up. */
  const ask = (
    watcher: Watcher,
    as: "watch" | "write",
    operation: Operation,
    { self, cluster }: Context,
  ): Step => {
    const asked = watcher.asked + 1;
    const id = `${self}-${asked}`;
    const before = watcher[as];
    return [
      { ...watcher, asked, [as]: id },
      ...(before === null ? [] : [complete(before, "info", null)]),
      invoke(id, operation),
      send(cluster[asked % cluster.length]!, { type: "Request", id, operation }),
    ];
  };

  const watch = (watcher: Watcher, context: Context): Step =>
    andThen(ask(watcher, "watch", { f: "watch", from: watcher.next }, context), (next) => [
      next,
      setTimer("patience", { afterMs: 1_000 }),
    ]);

  const write = setTimer("write", { betweenMs: [50, 500] });

  const protocol = defineProtocol<Watcher, Message, Timer>({
    name: "watcher",

    init: (context) =>
      andThen(watch({ next: 2, asked: 0, watch: null, write: null }, context), (watcher) => [watcher, write]),

    onMessage: {
      Request: (watcher) => [watcher], // clients receive no requests
      Reply(watcher, { id, result }, context) {
        if (id === watcher.write) return [{ ...watcher, write: null }, complete(id, "ok", result)];
        if (id !== watcher.watch || "error" in result) return [watcher];
        const told = { ...watcher, watch: null, next: result.revision + 1 };
        return andThen<Watcher, Step[1]>([told, complete(id, "ok", result)], (next) => watch(next, context));
      },
    },

    onTimer: {
      patience: watch,
      write(watcher, context) {
        if (watcher.asked >= writes) return [watcher];
        const operation = { f: "put", key: context.self, value: watcher.asked } as const;
        return andThen(ask(watcher, "write", operation, context), (next) => [next, write]);
      },
    },
  });

  return cleverClients({ clients, protocol });
}
