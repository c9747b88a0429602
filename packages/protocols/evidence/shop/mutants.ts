/** The shop with one false belief about the network, and the property that each mutant violates. */
import type { Mutant } from "../../src/shared/mutant.ts";
import type { Options } from "../../src/shop/messages.ts";
import { exact, once, shop } from "../../src/shop/shop.ts";

export const shopMutants = (
  options: Partial<Options> = {},
): Readonly<Record<string, Mutant<ReturnType<typeof shop>>>> => ({
  "payment remembers nothing": { protocol: shop({ ...options, remembersMs: 0 }), killedBy: once },
  "an old payment machine takes cents for dollars": {
    protocol: shop({ ...options, machines: { "payment 2": { reads: "dollars" } } }),
    killedBy: exact,
  },
});
