/**
 * A shop with a browser, a front, a stock and two payment machines, in which each of the eight fallacies of distributed computing
 * can be measured — Deutsch, Joy, Lyon and Gosling; see Rotem-Gal-Oz, "Fallacies of distributed computing explained",
 * 2006. The browser opens a page with photos and then orders; the front reserves the article, charges for it and sends a receipt.
 * The shop's options are its beliefs about the network; the model is the real network.
 * A machine that restarts continues with the data on its disk.
 * Left out: several browsers, and sold-out articles.
 */
import { defineProtocol, type NodeView } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import { benignFaults } from "../shared/assumptions.ts";
import { browserOf } from "./browser.ts";
import {
  type Browser,
  careful,
  type Message,
  type Options,
  price,
  type State,
  type Timer,
} from "./messages.ts";
import { shopOptions } from "./option-rules.ts";
import { frontOf, paymentOf, stockOf } from "./services.ts";
import { label, view } from "./view.ts";

export const once = "no order is charged twice";
export const exact = "whoever is charged is charged the price";
export const kept =
  "the assumption: no crash makes stock or payment forget an order with a receipt (see writesFirst)";
export const sold = "an order is paid, and the browser knows";

type Nodes = readonly NodeView<State>[];
export const chargesIn = (nodes: readonly { readonly state: State | null }[]) =>
  nodes.flatMap(({ state }) => (state?.kind === "payment" ? state.charges : []));
const reservedIn = (nodes: Nodes) =>
  nodes.flatMap(({ state }) => (state.kind === "stock" ? state.reserved : []));
const browserIn = (nodes: Nodes): Browser => nodes[0]!.state as Browser;

/**
 * The shop as a protocol. `open` runs it on a network.
 *
 * @example
 * simulate(shop({ ...careful, visits: 1 }), {
 *   nodes: nodes,
 *   model: systemModel({ timing: synchronous({ deltaMs: 20 }) }),
 *   until: { timeMs: 500 },
 * });
 */
export const shop = (changed: Partial<Options> = {}) => {
  const options: Options = { ...careful, ...checkedOptions("shop", changed, shopOptions) };
  const browser = browserOf(options);
  const front = frontOf(options);
  const stock = stockOf(options);
  const payment = paymentOf(options);

  return defineProtocol<State, Message, Timer>({
    name: "shop",
    assumes: benignFaults,
    view,
    label,

    init({ self }) {
      if (self === "browser") return browser.init();
      if (self === "front") return front.init();
      return self.startsWith("stock") ? stock.init() : payment.init();
    },

    onTimer: {
      visit: (state, { clock }) => (state.kind === "browser" ? browser.visit(state, clock) : [state]),
      again: (state) => (state.kind === "browser" ? browser.again(state) : [state]),
      answer: (state, { key }) => (state.kind === "payment" ? payment.answer(state, Number(key)) : [state]),
    },

    onMessage: {
      Look: (state, { photo }) => (state.kind === "front" ? front.look(state, photo) : [state]),
      Photo: (state, { photo }, { clock }) =>
        state.kind === "browser" ? browser.photo(state, photo, clock) : [state],
      Order: (state, { order }, { clock }) =>
        state.kind === "front" ? front.order(state, order, clock) : [state],
      Receipt: (state, { order }, { clock }) =>
        state.kind === "browser" ? browser.receipt(state, order, clock) : [state],
      Reserve: (state, { order }) => (state.kind === "stock" ? stock.reserve(state, order) : [state]),
      Reserved: (state, { order }, { clock }) =>
        state.kind === "front" ? front.reserved(state, order, clock) : [state],
      Charge: (state, charge, { self, clock }) =>
        state.kind === "payment" ? payment.charge(state, charge, self, clock) : [state],
      Charged: (state, { order }, { clock }) =>
        state.kind === "front" ? front.charged(state, order, clock) : [state],
    },

    durable: (state) => state,
    onRestart: (state: State) => (state.kind === "browser" ? browser.restart(state) : [state]),

    always: {
      [once](nodes) {
        const orders = chargesIn(nodes).map(({ order }) => order);
        return new Set(orders).size === orders.length;
      },
      [exact]: (nodes) => chargesIn(nodes).every(({ cents }) => cents === price),
      [kept](nodes) {
        const known = [reservedIn(nodes), chargesIn(nodes).map(({ order }) => order)];
        return browserIn(nodes).visits.every(
          ({ orderMs }, place) => orderMs === null || known.every((orders) => orders.includes(place + 1)),
        );
      },
    },

    sometimes: { [sold]: (nodes) => browserIn(nodes).visits.some(({ orderMs }) => orderMs !== null) },
  });
};
