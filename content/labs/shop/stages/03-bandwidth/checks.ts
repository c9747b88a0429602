import { type Answer, shopChecks } from "../../checks/shop.ts";

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    reviews: {
      sentence: "a cart takes at most 500 ms, although its products have reviews",
      opening: "Bob has picked only four things, but each now comes with pages of reviews.",
      day({ between, products, cart }) {
        const items = products(4);
        return {
          products: items,
          reviewBytes: between(5_000, 5_300),
          visits: [cart("Bob", 100, items, { withinMs: 500 })],
        };
      },
    },
    "more-reviews": {
      sentence: "big carts and checkouts stay fast as the reviews grow",
      opening: "Ann and Bob have twelve items each, and people keep writing reviews.",
      day({ between, inTurn, products, cart, checkout }) {
        const goods = products(23);
        const viewed = [...goods.slice(0, 11), goods[0]!];
        return {
          products: goods,
          reviewBytes: between(5_000, 9_000) * inTurn([1, 1, 1, 20]),
          visits: [
            cart("Ann", 100, viewed, { withinMs: 500 }),
            checkout("Bob", 3_000, goods.slice(11), { withinMs: 800 }),
          ],
        };
      },
    },
  });
