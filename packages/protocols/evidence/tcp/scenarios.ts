/** A scenario for the tests and the README's diagram. */
import { drop, type Run } from "@lightcone/simulation";
import { between } from "../../src/tcp/scenarios.ts";
import type { State } from "../../src/tcp/state.ts";

/** The first of four data segments is lost, and the next three cause duplicate acknowledgments. */
export const fastRetransmit = (): Run<State> =>
  between({ users: { A: { bytes: 4_000 } } }, { faults: [drop("A", "B", { nth: 2 })] });
