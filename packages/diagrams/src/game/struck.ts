import type { Execution, ExecutionEnvelope } from "@lightcone/simulation";

type Address = { readonly from: string; readonly to: string; readonly nth: number };

/** The message that a fault names, if the run sends it. */
export const struckBy = ({ envelopes, nodes }: Execution, fault: Address): ExecutionEnvelope | undefined =>
  envelopes.find(
    ({ from, to, nth }) => nth === fault.nth && nodes[from] === fault.from && nodes[to] === fault.to,
  );
