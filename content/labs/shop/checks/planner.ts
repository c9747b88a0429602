import { type Cart, type Checkout, type Payment, type Product, totalAt, type Visit } from "./day.ts";

const names = "lamp mug rug vase chair clock bowl desk plant shelf towel mirror".split(" ");

export type Planner = ReturnType<typeof plannerFor>;

/** Makes the parts of a day. Prices and ids depend on the seed, so no constant answer passes. */
export function plannerFor(seed: number) {
  let state = Math.imul(seed, 0x9e3779b1);
  function between(least: number, most: number) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return least + Math.floor((state / 2 ** 32) * (most - least + 1));
  }

  let lastNumber = between(10, 40);
  const id = (prefix: string) => `${prefix}${(lastNumber += between(1, 9))}`;

  let productCount = 0;
  const product = (fields: Partial<Product> = {}): Product => ({
    id: id(`${names[productCount++ % names.length]}-`),
    cents: between(500, 6_000),
    ...fields,
  });

  return {
    between,
    id,
    product,
    /** How a host behaves after a move. `crashes: "both"` stops a process for odd seeds, and a machine for even ones. */
    oldHost: seed % 2 === 0 ? ("silent" as const) : ("refuses" as const),
    /** Successive seeds take the choices in turn. */
    inTurn: <Choice>(choices: readonly Choice[]) => choices.at((seed - 1) % choices.length)!,
    products: (count: number) => Array.from({ length: count }, () => product()),
    /** A product whose price changes at this time. */
    repriced(atMs: number): Product {
      const before = product();
      const difference = between(100, 400) * (seed % 2 === 0 ? -1 : 1);
      return { ...before, change: { atMs, cents: before.cents + difference } };
    },
    payment: (fields: Partial<Payment> = {}): Payment => ({
      id: id("payment-"),
      order: id("order-"),
      ...fields,
    }),
    cart: (who: string, atMs: number, items: readonly Product[], fields: Partial<Cart> = {}): Cart => ({
      kind: "cart",
      who,
      atMs,
      items,
      expects: "total",
      ...fields,
    }),
    checkout: (
      who: string,
      atMs: number,
      items: readonly Product[],
      fields: Partial<Checkout> = {},
    ): Checkout => ({
      kind: "checkout",
      who,
      atMs,
      items,
      order: id("order-"),
      total: totalAt(items, atMs),
      expects: "receipt",
      ...fields,
    }),
    notice: (who: string, atMs: number, { id: payment, order }: Payment): Visit => ({
      kind: "notice",
      who,
      atMs,
      payment,
      order,
    }),
  };
}
