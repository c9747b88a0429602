import { type Answer, shopChecks } from "../../checks/shop.ts";

const inDollars = (cents: number) => ({ cents, record: { version: 2, price: (cents / 100).toFixed(2) } });

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    dollars: {
      sentence: "a price in dollars gives the exact total",
      opening: "A lamp costs about twenty dollars. Its record has just been upgraded.",
      day({ inTurn, product, cart }) {
        // In floating-point arithmetic, some of these come out too low, and others too high.
        const items = [product(inDollars(inTurn([1_999, 2_010, 1_910, 2_001])))];
        return { products: items, visits: [cart("Bob", 100, items)] };
      },
    },
    mixed: {
      sentence: "cheap and expensive products of both versions add up exactly",
      opening: "Half of Ann's products have been upgraded.",
      day({ between, product, cart, checkout }) {
        const items = [
          product({ cents: between(5, 99) }),
          product(inDollars(between(5, 99))),
          product(inDollars(100 * between(1_000, 3_000))),
          product(),
        ];
        return {
          products: items,
          visits: [cart("Ann", 100, items), cart("Ann", 1_000, items), checkout("Ann", 2_000, items)],
        };
      },
      cases: [
        ({ between, product, cart, checkout }) => {
          const goods = Array.from({ length: 10 }, (_, place) => {
            const cents = between(1, 9 * 10 ** place);
            return product(place % 2 === 0 ? { cents } : inDollars(cents));
          });
          const items = [...goods, ...goods.slice(2, 4)];
          return { products: goods, visits: [cart("Ann", 100, items), checkout("Ann", 150, items)] };
        },
      ],
    },
    "unknown-version": {
      sentence: "an unknown version is refused, and other products still sell",
      opening: "The lamp's record has a version that nobody has told you about.",
      day({ between, inTurn, product, cart, checkout }) {
        const cents = between(500, 6_000);
        const price = inTurn([cents, inDollars(cents).record.price]);
        const lamp = product({ cents, record: { version: inTurn([3, 3, 4, 9]), price } });
        const mug = product();
        return {
          products: [lamp, mug],
          visits: [
            cart("Bob", 100, [lamp, mug], { expects: "error" }),
            checkout("Bob", 5_500, [lamp], { expects: "error" }),
            checkout("Ann", 11_000, [mug]),
          ],
        };
      },
    },
  });
