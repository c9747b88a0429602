import { crowdAt } from "../../checks/day.ts";
import { type Answer, shopChecks } from "../../checks/shop.ts";

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    "rate-limit": {
      sentence: "the shop waits as long as the bank asks, and the order succeeds",
      opening: "Ann's card is fine, but the bank has a new rule.",
      seeds: 5,
      day({ inTurn, products, checkout }) {
        const items = products(1);
        const waitSeconds = inTurn([[1], [3], [2], [1, 2], [2, 1]]);
        const withinMs = 1_000 + 1_000 * waitSeconds.reduce((sum, seconds) => sum + seconds);
        return { products: items, waitSeconds, visits: [checkout("Ann", 100, items, { withinMs })] };
      },
      cases: [
        ({ products, checkout }) => {
          const items = products(1);
          const order = checkout("Ann", 100, items, { withinMs: 3_000 });
          const others = [...crowdAt(150).slice(3), 1_200].map((atMs) =>
            checkout("Ann", atMs, items, { withinMs: 3_000 }),
          );
          return {
            products: items,
            hasWideLinks: true,
            waitSeconds: [2],
            visits: [order, { ...order, atMs: 150 }, ...others],
          };
        },
        ({ products, checkout }) => {
          const items = products(1);
          return {
            products: items,
            waitSeconds: [2, 0, 3],
            visits: [100, 6_000].map((atMs) => checkout("Ann", atMs, items, { withinMs: 4_000 })),
          };
        },
      ],
    },
    "long-pause": {
      sentence: "a customer gets an error in time if the pauses are too long",
      opening: "The bank is very busy today.",
      seeds: 5,
      day({ between, inTurn, products, checkout }) {
        const items = products(1);
        return {
          products: items,
          waitSeconds: inTurn([[between(5, 10)], [3, 3], [5], [2, 3], [3_600]]),
          visits: [checkout("Ann", 100, items, { expects: "error" })],
        };
      },
      cases: [
        ({ products, checkout }) => {
          const items = products(1);
          const order = checkout("Ann", 20_000, items);
          return {
            products: items,
            waitSeconds: [6],
            visits: [{ ...order, atMs: 100, expects: "error" }, order],
          };
        },
      ],
    },
    "pause-and-loss": {
      sentence: "a customer pays once if the receipt is lost after a pause",
      opening: "The bank is busy, and the network still loses messages.",
      seeds: 2,
      day({ products, checkout }) {
        const items = products(1);
        return {
          products: items,
          waitSeconds: [1],
          losses: [{ from: "bank", to: "shop", nth: 2 }],
          visits: [checkout("Ann", 100, items)],
        };
      },
    },
    "limited-transfer": {
      sentence: "a paid order ships despite the rate limit",
      opening: "A transfer has arrived while the bank is busy.",
      seeds: 2,
      day({ inTurn, payment, notice }) {
        const real = payment({ paidAtMs: 0 });
        return {
          products: [],
          payments: [real],
          waitSeconds: [inTurn([1, 3])],
          visits: [notice("bank", 100, real)],
        };
      },
    },
  });
