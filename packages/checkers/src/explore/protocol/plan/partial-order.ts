import { Mistake } from "@lightcone/simulation";
import type { ExploreOptions } from "./options.ts";

/** Reads the option `partialOrder`. Throws a `Mistake` if it cannot be combined with the other options. */
export function readPartialOrder({
  partialOrder = false,
  liveness,
  strategy,
}: ExploreOptions<never>): boolean {
  if (typeof partialOrder !== "boolean")
    throw new Mistake(`explore({ partialOrder }) is ${JSON.stringify(partialOrder)}: choose true or false.`);
  const obstacle = liveness
    ? "liveness, because it leaves out steps that a fair run must take"
    : strategy === "random-walk"
      ? "random walks, which try one order at a time"
      : null;
  if (partialOrder && obstacle !== null)
    throw new Mistake(
      `Partial-order reduction cannot be combined with ${obstacle}. Leave one of the two out.`,
    );
  return partialOrder;
}
