import { briefOutage, crowdAt, steadily } from "../../checks/day.ts";
import { type Answer, shopChecks } from "../../checks/shop.ts";

export const checks = (answer: Answer) =>
  shopChecks(answer, {
    "invented-payment": {
      sentence: "an invented payment ships nothing, and a real one ships its order",
      opening:
        "One customer has really paid. Mallory hasn't, but she knows what the bank's notices look like.",
      day({ inTurn, payment, notice }) {
        const real = payment({ paidAtMs: 0 });
        const [bankMs, malloryMs] = inTurn([
          [100, 1_000],
          [1_000, 100],
        ] as const);
        const visits = [notice("bank", bankMs, real), notice("Mallory", malloryMs, payment())];
        return { products: [], payments: [real], visits: visits.sort((a, b) => a.atMs - b.atMs) };
      },
      cases: [
        ({ payment, notice }) => {
          const real = payment({ paidAtMs: 0 });
          const flood = steadily(20, 100, 20).map((atMs) => notice("Mallory", atMs, payment()));
          return { products: [], payments: [real], visits: [...flood, notice("bank", 490, real)] };
        },
        ({ payment, notice }) => {
          const real = payment({ paidAtMs: 0 });
          return {
            products: [],
            payments: [real],
            outage: { hosts: ["bank"], atMs: 50, forMs: 8_000 },
            visits: [notice("Mallory", 100, payment()), notice("bank", 20_000, real)],
          };
        },
      ],
    },
    "open-payment": {
      sentence: "an order ships only once its money has arrived",
      opening: "Mallory has opened a payment, but hasn't sent the money yet.",
      day({ between, payment, notice }) {
        const paidAtMs = between(6_000, 8_000);
        const late = payment({ paidAtMs });
        return {
          products: [],
          payments: [late],
          visits: [notice("Mallory", 100, late), notice("bank", paidAtMs, late)],
        };
      },
      cases: [
        // The answer "open" is still on its way when the money arrives.
        ({ payment, notice }) => {
          const late = payment({ paidAtMs: 200 });
          return {
            products: [],
            payments: [late],
            delays: [{ from: "bank", to: "shop", nth: 1 }],
            visits: [notice("Mallory", 100, late), notice("bank", 200, late)],
          };
        },
      ],
    },
    "another-order": {
      sentence: "a payment ships only its own order",
      opening: "Mallory has paid for one order. She would like that payment to cover another.",
      day({ id, inTurn, payment, notice }) {
        const real = payment({ paidAtMs: 0 });
        const forged = { ...real, order: id("order-") };
        return {
          products: [],
          payments: [real],
          visits: [
            notice("Mallory", 100, forged),
            notice("bank", inTurn([1_000, 120]), real),
            notice("Mallory", 2_000, forged),
          ],
        };
      },
    },
    "lost-question": {
      sentence: "a paid order ships although a message is lost",
      opening: "A customer has paid. The network still loses messages.",
      day({ inTurn, payment, notice }) {
        const real = payment({ paidAtMs: 0 });
        return {
          products: [],
          payments: [real],
          visits: [notice("bank", 100, real)],
          losses: inTurn([
            [{ from: "shop", to: "bank", nth: 1 }],
            [{ from: "shop", to: "stock", nth: 1 }],
            // The bank's first message is its notice.
            [2, 3].map((nth) => ({ from: "bank", to: "shop", nth })),
            [1, 2].map((nth) => ({ from: "shop", to: "stock", nth })),
          ]),
        };
      },
      cases: [
        ({ payment, notice }) => {
          const payments = crowdAt(100).map((paidAtMs) => payment({ paidAtMs }));
          return {
            products: [],
            payments,
            hasWideLinks: true,
            outage: briefOutage("stock", 210),
            visits: payments.map((real) => notice("bank", real.paidAtMs!, real)),
          };
        },
      ],
    },
  });
