/** The cost of a simulated transfer over several hops. */
import type { NodeView } from "@lightcone/simulation";
import type { State } from "../../src/transfer/hops.ts";

export const transmissionsOf = (nodes: readonly NodeView<State>[]): number =>
  nodes.reduce((sum, { state }) => sum + state.transmissions, 0);
