/** What a merchant loses when its node changes to another chain. */
import { confirmationsOf } from "../../src/bitcoin/chain.ts";
import type { State } from "../../src/bitcoin/state.ts";

/** Payments that are no longer in this node's chain, although it has handed over the goods. */
export const undone = (state: State): readonly string[] =>
  state.delivered.filter((id) => confirmationsOf(state, id) === 0);
