import { briefOutage, crowdAt, muchLaterMs, steadily } from "../../checks/day.ts";
import { type Answer, shopChecks } from "../../checks/shop.ts";

const hosts = ["bank", "stock", "catalog1"];

const hops = hosts.flatMap((host) => [
  { from: "shop", to: host, nth: 1 },
  { from: host, to: "shop", nth: 1 },
]);

/** Every way to lose two of an order's messages. */
const twoLosses = hops.flatMap((first, place) => [
  [first, { ...first, nth: 2 }],
  ...hops.slice(place + 1).map((second) => [first, second]),
]);

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    "lost-receipt": {
      sentence: "a customer pays once and gets a receipt, although the bank's answer is lost",
      opening: "Ann wants a lamp. The network is about to lose one message.",
      day({ products, checkout }) {
        const items = products(1);
        return {
          products: items,
          visits: [checkout("Ann", 100, items)],
          losses: [{ from: "bank", to: "shop", nth: 1 }],
        };
      },
    },
    "ordinary-day": {
      sentence: "carts, orders, refusals and transfers work while the bank is slow",
      opening: "Answers take their time today.",
      seeds: 2,
      day({ between, products, payment, cart, checkout, notice }) {
        const goods = products(2);
        const items = [...goods, goods[0]!];
        const transfer = payment({ paidAtMs: 0 });
        return {
          products: goods,
          payments: [transfer],
          bankMs: between(280, 310),
          badCard: "Bob",
          visits: [
            cart("Ann", 100, items),
            checkout("Ann", 1_000, items),
            checkout("Bob", 3_000, items, { expects: "declined" }),
            checkout("Ann", 5_000, items, { total: between(1, 900), expects: "wrong total" }),
            notice("bank", 7_000, transfer),
          ],
        };
      },
      cases: [
        ({ products, payment, cart, checkout, notice }) => {
          const items = products(2);
          const transfer = payment({ paidAtMs: 0 });
          return {
            products: items,
            payments: [transfer],
            isSlow: true,
            badCard: "Bob",
            visits: [
              cart("Ann", 100, items),
              checkout("Bob", 150, items.slice(1), { expects: "declined" }),
              checkout("Ann", 200, items),
              notice("bank", 250, transfer),
            ],
          };
        },
      ],
    },
    "same-cart": {
      sentence: "each order of the same goods is paid for",
      opening: "Ann and Bob want the same lamp, and Ann will come back for more.",
      seeds: 1,
      day({ products, checkout }) {
        const items = products(1);
        return {
          products: items,
          visits: [checkout("Ann", 100, items), checkout("Bob", 120, items), checkout("Ann", 2_000, items)],
        };
      },
      cases: [
        ({ products, checkout }) => {
          const items = products(1);
          const visits = steadily(30, 100, 40).map((atMs, place) =>
            checkout(place % 3 === 2 ? "Bob" : "Ann", atMs, items),
          );
          return { products: items, visits };
        },
      ],
    },
    "same-order": {
      sentence: "an order that is sent twice is paid for once",
      opening: "Ann will reload the page, so her browser sends the same order twice.",
      seeds: 4,
      day({ between, inTurn, products, checkout }) {
        const items = products(1);
        const order = checkout("Ann", 100, items);
        const gapMs = inTurn([between(2_000, 4_000), 10, between(100, 200), muchLaterMs]);
        return { products: items, visits: [order, { ...order, atMs: order.atMs + gapMs }] };
      },
      cases: [
        ({ products, checkout }) => {
          const items = products(1);
          const order = checkout("Ann", 100, items);
          return {
            products: items,
            visits: [order, { ...order, atMs: 450 }],
            losses: [{ from: "bank", to: "shop", nth: 1 }],
          };
        },
        ({ products, checkout }) => {
          const items = products(1);
          const order = checkout("Ann", 100, items);
          return {
            products: items,
            visits: [order, checkout("Ann", 1_500, items), { ...order, atMs: 3_000 }],
          };
        },
      ],
    },
    "two-losses": {
      sentence: "an order survives two lost messages, whichever service they belong to",
      opening: "The network is about to lose up to two messages of each order.",
      seeds: twoLosses.length,
      day({ inTurn, products, checkout }) {
        const items = products(1);
        return { products: items, visits: [checkout("Ann", 100, items)], losses: inTurn(twoLosses) };
      },
      cases: [briefOutage("catalog1", 140), briefOutage("bank", 280)].map(
        (outage) =>
          ({ product, checkout }) => {
            const visits = crowdAt(100).map((atMs) => checkout("Ann", atMs, [product()]));
            return { products: visits.flatMap(({ items }) => items), visits, outage, hasWideLinks: true };
          },
      ),
    },
    "silent-service": {
      sentence: "a customer gets an error in time if a service stays silent, and can try again later",
      opening: "One service can't be reached for a while, however often the shop tries.",
      seeds: hosts.length,
      day({ inTurn, products, checkout }) {
        const items = products(1);
        return {
          products: items,
          visits: [checkout("Ann", 100, items, { expects: "error" })],
          outage: { hosts: [inTurn(["catalog1", "bank", "stock"])], atMs: 50, forMs: 8_000 },
        };
      },
      cases: hosts.map((host) => ({ products, checkout }) => {
        const items = products(1);
        const order = checkout("Ann", 20_000, items);
        return {
          products: items,
          visits: [{ ...order, atMs: 100, expects: "error" }, order],
          outage: { hosts: [host], atMs: 50, forMs: 8_000 },
        };
      }),
    },
  });
