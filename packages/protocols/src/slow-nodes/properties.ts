/**
 * The properties of consensus (Dwork, Lynch & Stockmeyer 1988, §2), with weak unanimity, because a traitor has no well-defined
 * input.
 */
import type { NodeView } from "@lightcone/simulation";
import type { Bit } from "./proofs.ts";
import type { State } from "./slow-nodes.ts";

type Nodes = readonly NodeView<State>[];

const decisions = (nodes: Nodes): readonly Bit[] =>
  nodes.flatMap(({ state }) => (state.decision === null ? [] : [state.decision]));

export const agreement = "consistency: no two nodes decide differently";
const validity = "weak unanimity: where nobody lies and all begin with one value, that is decided";

export const propertiesFor = (inputs: readonly Bit[]) => ({
  always: {
    [agreement]: (nodes: Nodes) => new Set(decisions(nodes)).size <= 1,
    [validity]: (nodes: Nodes) =>
      nodes.length < inputs.length || decisions(nodes).every((decision) => inputs.includes(decision)),
  },
  onStep: {
    "a decision is for ever": (before: State, _: unknown, after: State) =>
      before.decision === null || after.decision === before.decision,
  },
  sometimes: {
    "a node decides in its own phase": (nodes: Nodes) =>
      nodes.some(({ state }) => state.decision !== null && state.decision === state.proposed),
    "a phase takes over the lock of an earlier one": (nodes: Nodes) =>
      nodes.some(({ state }) => state.lock !== null && state.lock.value.basis !== null),
  },
});
