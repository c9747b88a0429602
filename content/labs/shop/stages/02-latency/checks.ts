import { crowdAt } from "../../checks/day.ts";
import { type Answer, shopChecks } from "../../checks/shop.ts";

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    "big-cart": {
      sentence: "a cart of eight new products takes at most 500 ms",
      opening: "Bob has picked eight things. Nothing is broken today, but the catalog is a round trip away.",
      seeds: 2,
      day({ products, cart }) {
        const items = products(8);
        return { products: items, visits: [cart("Bob", 100, items, { withinMs: 500 })] };
      },
    },
    "twelve-items": {
      sentence: "with twelve items, a cart takes at most 500 ms, and a checkout 800 ms",
      opening: "Ann and Bob have twelve items each.",
      seeds: 2,
      day({ products, cart, checkout }) {
        const goods = products(23);
        const viewed = [...goods.slice(0, 11), goods[0]!];
        return {
          products: goods,
          visits: [
            cart("Ann", 100, viewed, { withinMs: 500 }),
            checkout("Bob", 3_000, goods.slice(11), { withinMs: 800 }),
          ],
        };
      },
      cases: [
        ({ products, cart, checkout }) => {
          const visits = crowdAt(100).map((atMs, place) => {
            const items = products(12);
            return place % 2 === 1
              ? cart("Ann", atMs, items, { withinMs: 500 })
              : checkout("Bob", atMs, items, { withinMs: 800 });
          });
          return { products: visits.flatMap(({ items }) => items), visits, hasWideLinks: true };
        },
      ],
    },
    "sold-out": {
      sentence: "a sold-out order costs nothing",
      opening: "The last lamp has just been sold.",
      seeds: 2,
      day({ product, checkout }) {
        const items = [product({ isSoldOut: true }), product()];
        return { products: items, visits: [checkout("Bob", 100, items, { expects: "sold out" })] };
      },
      cases: [
        ({ product, checkout }) => {
          const items = [product({ isSoldOut: true })];
          return {
            products: items,
            visits: [checkout("Bob", 100, items, { expects: "sold out" })],
            losses: [{ from: "stock", to: "shop", nth: 1 }],
          };
        },
      ],
    },
  });
