import { crowdAt, muchLaterMs, steadily } from "../../checks/day.ts";
import { type Answer, shopChecks } from "../../checks/shop.ts";

const outage = { hosts: ["catalog1", "stock", "directory"], atMs: 1_000, forMs: 30_000 };
const endMs = outage.atMs + outage.forMs + 60_000;

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    browsing: {
      sentence: "a customer keeps browsing during a partition, and is not misled",
      opening: "Ann looks at a lamp. Somewhere, a backhoe starts its engine.",
      seeds: 2,
      day({ inTurn, repriced, cart }) {
        const items = [repriced(2_000)];
        return {
          products: items,
          outage,
          visits: [
            cart("Ann", 100, items),
            cart("Ann", inTurn([13_000, 25_000]), items, { expects: "last known total" }),
          ],
        };
      },
      cases: [
        ({ repriced, cart }) => {
          const items = [repriced(400)];
          const crowd = crowdAt(10_900).map((atMs) =>
            cart("Ann", atMs, items, { expects: "last known total" }),
          );
          return {
            products: items,
            outage: { ...outage, atMs: 10_000 },
            visits: [cart("Ann", 100, items), ...crowd],
          };
        },
        ({ repriced, cart }) => {
          const items = [repriced(muchLaterMs + 1_000)];
          return {
            products: items,
            outage: { ...outage, atMs: muchLaterMs },
            visits: [
              cart("Ann", 100, items),
              cart("Ann", muchLaterMs + 13_000, [...items, ...items], { expects: "last known total" }),
            ],
          };
        },
      ],
    },
    "mixed-ages": {
      sentence: "a cart with an old and a recent price misleads nobody",
      opening: "Before the cable is cut, Ann looks at a lamp, and much later at a mug.",
      seeds: 2,
      day({ inTurn, product, repriced, cart }) {
        const lamp = repriced(2_000);
        const mug = product();
        const both = inTurn([
          [lamp, mug],
          [mug, lamp],
        ]);
        return {
          products: both,
          outage: { ...outage, atMs: 13_000 },
          visits: [
            cart("Ann", 100, [lamp]),
            cart("Ann", 12_000, [mug]),
            cart("Ann", 14_000, both, { expects: "last known total" }),
          ],
        };
      },
    },
    "new-product": {
      sentence: "the shop guesses no price",
      opening: "Nobody looks at the mug before the cable is cut.",
      seeds: 2,
      day({ products, cart }) {
        const items = products(2);
        return {
          products: items,
          outage,
          visits: [cart("Ann", 100, items.slice(0, 1)), cart("Bob", 13_000, items, { expects: "error" })],
        };
      },
    },
    "catalog-reachable": {
      sentence: "carts work as usual if the partition spares the catalog",
      opening: "The shop is about to lose the stock and the directory. The catalog stays reachable.",
      seeds: 2,
      day({ product, repriced, cart }) {
        const items = [repriced(2_000), product()];
        return {
          products: items,
          outage: { ...outage, hosts: ["stock", "directory"] },
          visits: [cart("Ann", 100, items.slice(0, 1)), cart("Ann", 13_000, items)],
        };
      },
    },
    selling: {
      sentence: "nothing is sold without a current price and a reservation",
      opening: "Ann will order during the partition. The bank stays reachable.",
      seeds: 6,
      day({ inTurn, repriced, cart, checkout }) {
        const lamp = repriced(2_000);
        const hosts = inTurn([["catalog1"], ["stock"], outage.hosts]);
        const total = hosts.includes("catalog1") ? lamp.cents : lamp.change!.cents;
        return {
          products: [lamp],
          outage: { ...outage, hosts },
          visits: [
            cart("Ann", 100, [lamp]),
            checkout("Ann", inTurn([3_000, 25_000]), [lamp], { total, expects: "error" }),
          ],
        };
      },
    },
    recovery: {
      sentence: "carts stay honest throughout the partition, and business resumes after it",
      opening: "The cable will be cut, and repaired thirty seconds later. Ann really wants that lamp.",
      seeds: 2,
      day({ inTurn, repriced, cart, checkout }) {
        const items = [repriced(2_000)];
        const during = inTurn([[13_000, 19_000, 25_000], steadily(19, 13_000, 1_500)]).map((atMs) =>
          cart("Ann", atMs, items, { expects: "last known total" }),
        );
        return {
          products: items,
          outage,
          visits: [
            cart("Ann", 100, items),
            ...during,
            cart("Ann", 41_500, items),
            checkout("Ann", 43_000, items),
          ],
        };
      },
    },
    "paid-transfer": {
      sentence: "an order that is paid during the partition ships after it",
      opening: "The cable is about to be cut, just as money arrives by transfer.",
      seeds: 2,
      day({ inTurn, payment, notice }) {
        const real = payment({ paidAtMs: 2_000 });
        return {
          products: [],
          payments: [real],
          outage: { ...outage, hosts: inTurn([["stock"], outage.hosts]) },
          visits: [notice("bank", 2_000, real)],
          endMs,
        };
      },
      cases: [
        // The cable is cut just after the notices have arrived.
        ({ payment, notice }) => {
          const payments = Array.from({ length: 3 }, () => payment({ paidAtMs: 900 }));
          return {
            products: [],
            payments,
            outage: { ...outage, hosts: ["bank"] },
            visits: payments.map((real) => notice("bank", 940, real)),
            endMs,
          };
        },
        ({ payment, notice }) => {
          const payments = steadily(12, 2_000, 2_500).map((paidAtMs) => payment({ paidAtMs }));
          return {
            products: [],
            payments,
            outage,
            visits: payments.map((real) => notice("bank", real.paidAtMs!, real)),
            endMs,
          };
        },
      ],
    },
    "paid-order-again": {
      sentence:
        "after a change of price, a paid order still gets its receipt, and nobody else gets the old price",
      opening: "Ann will buy a lamp, and reload the page after its price has changed.",
      seeds: 2,
      day({ inTurn, repriced, checkout }) {
        const lamp = repriced(2_000);
        const paid = checkout("Ann", 100, [lamp]);
        const outdated = checkout("Bob", 20_000, [lamp], { total: lamp.cents, expects: "wrong total" });
        return {
          products: [lamp],
          visits: [paid, { ...paid, atMs: inTurn([3_000, 14_000]) }, outdated, { ...outdated, atMs: 26_000 }],
        };
      },
      cases: [
        ({ repriced, checkout }) => {
          const lamp = repriced(2_000);
          const paid = checkout("Ann", 100, [lamp]);
          const others = steadily(12, 3_000, 500).map((atMs) => checkout("Bob", atMs, [lamp]));
          return { products: [lamp], visits: [paid, ...others, { ...paid, atMs: muchLaterMs }] };
        },
        // The bank takes the money, but the shop never hears of it.
        ({ repriced, checkout }) => {
          const lamp = repriced(2_000);
          const paid = checkout("Ann", 100, [lamp]);
          return {
            products: [lamp],
            outage: { ...outage, hosts: ["bank"], atMs: 50, losesOnlyAnswers: true },
            visits: [
              { ...paid, expects: "error" },
              { ...paid, atMs: 43_000 },
              checkout("Bob", 45_000, [lamp]),
            ],
          };
        },
      ],
    },
    "failed-order-again": {
      sentence: "an order that got “try again later” succeeds after the partition",
      opening: "Ann will order during the partition, and try again after it.",
      seeds: 3,
      day({ inTurn, products, checkout }) {
        const items = products(1);
        const order = checkout("Ann", 43_000, items);
        return {
          products: items,
          outage: { ...outage, hosts: [inTurn(["stock", "catalog1", "bank"])] },
          visits: [{ ...order, atMs: 2_000, expects: "error" }, order],
        };
      },
    },
  });
