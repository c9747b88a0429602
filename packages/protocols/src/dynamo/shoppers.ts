/**
 * Shoppers, and the shopping cart of the paper. To change the cart, a shopper reads it, merges all siblings, and writes
 * the result as their descendant — DeCandia et al. (2007), §4.4 and 6.1. An added item that nobody removes is therefore
 * never lost.
 */
import {
  cleverClients,
  type Context,
  defineProtocol,
  type Effect,
  effects,
  type NodeId,
  type Request,
  type Workload,
} from "@lightcone/simulation";
import { checkedOptions, eachItem, eachValue } from "@lightcone/simulation/parts";
import { andThen } from "../shared/and-then.ts";
import type { Found, Operation } from "./state.ts";
import type { Past } from "./versions.ts";

/** A shopper asks the node `at` first, and the next one if it does not answer. */
export type Errand = { readonly atMs: number; readonly at: NodeId } & (
  | { readonly f: "add" | "remove"; readonly item: string }
  | { readonly f: "look" }
);

type Cart = readonly string[];
type Message =
  | ({ readonly type: "Request" } & Request)
  | { readonly type: "Reply"; readonly id: string; readonly result: Found | null };
type Timer = "errand" | "patience";

type Shopper = {
  readonly errand: number; //            the number of errands begun
  readonly asked: number; //             the number of requests sent
  readonly tries: number; //             the number of timeouts in this errand
  readonly cart: Cart | null; //         the cart that it is writing
};
type Step = readonly [Shopper, ...Effect<Message, Timer>[]];

const { send, setTimer, cancelTimer, invoke, complete } = effects<Message, Timer>();
const key = "cart";

/**
 * Semantic reconciliation: the union of all carts.
 *
 * @example
 * merge([["book"], ["book", "pen"], ["lamp"]]);
 */
export const merge = (carts: readonly Cart[]): Cart => [...new Set(carts.flat())].sort();

const changed = (cart: Cart, errand: Errand): Cart | null => {
  if (errand.f === "look") return null;
  const others = cart.filter((item) => item !== errand.item);
  return errand.f === "remove" ? others : merge([others, [errand.item]]);
};

/**
 * The shoppers do their errands in order. If an errand takes too long, the next one starts late.
 *
 * @example
 * simulate(dynamo(), {
 *   nodes: 5,
 *   model: systemModel({ timing: partiallySynchronous({ gstMs: 0, deltaMs: 10 }) }),
 *   workload: shoppers({
 *     ann: [{ atMs: 10, at: "A", f: "add", item: "book" }],
 *     bob: [{ atMs: 200, at: "E", f: "look" }],
 *   }),
 *   until: { timeMs: 300 },
 * }).history;
 */
export function shoppers(
  errands: Readonly<Record<NodeId, readonly Errand[]>>,
  options: { readonly patienceMs?: number } = {},
): Workload {
  checkedOptions(
    "shoppers",
    { errands },
    {
      errands: eachValue(
        eachItem({ atMs: "number", at: "text", f: ["add", "remove", "look"], item: "text" }),
      ),
    },
  );
  const { patienceMs = 300 } = checkedOptions("shoppers", options, { patienceMs: "number" });
  const errandOf = ({ errand }: Shopper, { self }: Context) => errands[self]![errand - 1]!;

  const next = ({ errand }: Shopper, { self, clock }: Context) => {
    const due = errands[self]![errand];
    return due ? [setTimer("errand", { afterMs: Math.max(0, due.atMs - clock) })] : [];
  };

  /** Adds each request to the history. A request that times out may still have been performed. */
  function ask(shopper: Shopper, operation: Operation, past: Past | null, context: Context): Step {
    const { cluster, self } = context;
    const asked = shopper.asked + 1;
    const id = `${self}-${asked}`;
    const first = cluster.indexOf(errandOf(shopper, context).at);
    return [
      { ...shopper, asked },
      invoke(id, operation),
      send(cluster[(first + shopper.tries) % cluster.length]!, {
        type: "Request",
        id,
        operation: past === null ? operation : { ...operation, past },
      }),
      setTimer("patience", { afterMs: patienceMs }),
    ];
  }

  const read = (shopper: Shopper, context: Context) =>
    ask({ ...shopper, cart: null }, { f: "get", key }, null, context);

  const end = (shopper: Shopper, context: Context): Step => [
    { ...shopper, tries: 0, cart: null },
    cancelTimer("patience"),
    ...next(shopper, context),
  ];

  const protocol = defineProtocol<Shopper, Message, Timer>({
    name: "shopper",

    init: (context) => {
      const shopper = { errand: 0, asked: 0, tries: 0, cart: null };
      return [shopper, ...next(shopper, context)];
    },

    onMessage: {
      Request: (shopper) => [shopper], // no node sends a request to a client
      Reply(shopper, { id, result }, context) {
        if (id !== `${context.self}-${shopper.asked}`) return [shopper];
        return andThen<Shopper, Step[1]>([shopper, complete(id, "ok", result?.values ?? null)], (next) => {
          if (result === null) return end(next, context);
          const cart = changed(merge(result.values as readonly Cart[]), errandOf(next, context));
          return cart === null
            ? end(next, context)
            : ask({ ...next, cart }, { f: "put", key, value: cart }, result.past, context);
        });
      },
    },

    onTimer: {
      errand: (shopper, context) => read({ ...shopper, errand: shopper.errand + 1 }, context),
      patience: (shopper, context) =>
        andThen<Shopper, Step[1]>(
          [
            { ...shopper, tries: shopper.tries + 1 },
            complete(`${context.self}-${shopper.asked}`, "info", null),
          ],
          (next) => read(next, context), // starts the errand again: adding or removing an item twice does no harm
        ),
    },
  });

  return cleverClients({ clients: Object.keys(errands), protocol });
}
