import { crowdAt, muchLaterMs, steadily } from "../../checks/day.ts";
import { type Answer, shopChecks } from "../../checks/shop.ts";

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    move: {
      sentence: "the first order after a move succeeds",
      opening: "The catalog is about to move to a new machine, while Ann makes up her mind.",
      seeds: 2,
      day({ id, products, cart, checkout }) {
        const items = products(1);
        return {
          products: items,
          moves: [{ atMs: 900, host: id("catalog") }],
          visits: [cart("Ann", 100, items), checkout("Ann", 1_000, items)],
        };
      },
      cases: [
        // Only a host that refuses at once leaves time for a loss.
        ({ id, oldHost, products, checkout }) => {
          const items = products(1);
          return {
            products: items,
            moves: [{ atMs: 900, host: id("catalog") }],
            losses: oldHost === "refuses" ? [{ from: "directory", to: "shop", nth: 1 }] : [],
            visits: [checkout("Ann", 1_000, items)],
          };
        },
        ({ id, products, cart, checkout }) => {
          const items = products(1);
          return {
            products: items,
            hasWideLinks: true,
            moves: [{ atMs: 900, host: id("catalog") }],
            visits: [cart("Ann", 100, items), ...crowdAt(1_000).map((atMs) => checkout("Ann", atMs, items))],
          };
        },
      ],
    },
    "two-moves": {
      sentence: "carts and orders of several items follow the catalog through two moves",
      opening: "The catalog will move twice today.",
      day({ between, id, products, cart, checkout }) {
        const items = products(3);
        const laterMs = between(6_000, 9_000);
        return {
          products: items,
          moves: [
            { atMs: 900, host: id("catalog") },
            { atMs: laterMs, host: id("catalog") },
          ],
          visits: [cart("Ann", 1_000, items), checkout("Bob", laterMs + 10, items)],
        };
      },
      cases: [
        ({ id, products, checkout }) => {
          const items = products(2);
          return {
            products: items,
            moves: [50, muchLaterMs].map((atMs) => ({ atMs, host: id("catalog") })),
            visits: [checkout("Ann", 100, items), checkout("Bob", muchLaterMs + 10, items)],
          };
        },
        ({ id, products, checkout }) => {
          const items = products(2);
          return {
            products: items,
            moves: [900, 11_000].map((atMs) => ({ atMs, host: id("catalog") })),
            visits: [
              ...steadily(12, 1_000, 450).map((atMs) => checkout("Ann", atMs, items)),
              checkout("Bob", 11_010, items),
            ],
          };
        },
      ],
    },
  });
