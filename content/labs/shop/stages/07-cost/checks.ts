import { steadily } from "../../checks/day.ts";
import { type Answer, shopChecks } from "../../checks/shop.ts";

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    "window-shopping": {
      sentence: "four views of one cart cost at most ten calls",
      opening: "Bob can't decide, and keeps reloading his cart. The catalog bills every call.",
      seeds: 2,
      day({ products, cart }) {
        const items = products(3);
        return {
          products: items,
          mostCatalogCalls: 10,
          visits: [100, 1_000, 2_000, 3_000].map((atMs) => cart("Bob", atMs, items)),
        };
      },
    },
    "fifty-carts": {
      sentence: "fifty carts of three products cost at most ten calls",
      opening: "Bob tries fifty combinations of three products.",
      seeds: 2,
      day({ between, products, cart }) {
        const items = products(3);
        const visits = steadily(50, 100, 290).map((atMs) =>
          cart("Bob", atMs, items.toSpliced(between(0, 2), between(0, 2))),
        );
        return { products: items, mostCatalogCalls: 10, visits };
      },
    },
    "new-price": {
      sentence: "a cart shows a new price within ten seconds",
      opening: "Ann keeps an eye on a lamp whose price is about to change.",
      day({ inTurn, repriced, cart }) {
        const items = [repriced(400)];
        const times = inTurn([
          [100, 10_900],
          [100, 3_000, 6_000, 9_000, 10_900],
        ]);
        return { products: items, visits: times.map((atMs) => cart("Ann", atMs, items)) };
      },
      cases: [
        ({ repriced, product, cart }) => {
          const items = [repriced(400), product()];
          const lamp = items.slice(0, 1);
          return {
            products: items,
            visits: [
              cart("Ann", 100, lamp),
              cart("Ann", 9_000, items),
              cart("Ann", 10_900, lamp),
              cart("Ann", 11_500, [...items, ...lamp]),
            ],
          };
        },
        ({ between, repriced, cart }) => {
          const items = [repriced(between(11_000, 13_000))];
          return { products: items, visits: steadily(28, 100, 900).map((atMs) => cart("Ann", atMs, items)) };
        },
      ],
    },
    "current-checkout": {
      sentence: "a checkout refuses the old price, and accepts the new one",
      opening: "The lamp's price will change just before Ann orders it.",
      day({ repriced, cart, checkout }) {
        const lamp = repriced(400);
        return {
          products: [lamp],
          visits: [
            cart("Ann", 100, [lamp]),
            checkout("Ann", 410, [lamp], { total: lamp.cents, expects: "wrong total" }),
            checkout("Ann", 2_000, [lamp]),
          ],
        };
      },
      cases: [
        // The answer with the old price is still on its way when Ann orders.
        ({ repriced, cart, checkout }) => {
          const lamp = repriced(300);
          return {
            products: [lamp],
            delays: [{ from: "catalog1", to: "shop", nth: 1 }],
            visits: [
              cart("Ann", 100, [lamp]),
              checkout("Ann", 310, [lamp], { total: lamp.cents, expects: "wrong total" }),
              checkout("Ann", 2_000, [lamp]),
            ],
          };
        },
      ],
    },
  });
