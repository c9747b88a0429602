/**
 * The properties of consensus, in the words of Lynch, "Distributed Algorithms" (1996), §6.1. Agreement is uniform: it
 * also applies to nodes that decide and then crash.
 */
import { Mistake, type NodeId, type NodeView } from "@lightcone/simulation";

/** The inputs, in the order of the cluster. */
export type Inputs = readonly number[];

type Nodes = readonly NodeView<{ readonly inner: { readonly decision: number | null } }>[];

const decisionsOf = (nodes: Nodes): readonly number[] =>
  nodes.map(({ state }) => state.inner.decision).filter((decision) => decision !== null);

const areEqual = (values: readonly number[]): boolean => values.every((value) => value === values[0]);

export const agreement = "agreement: no two nodes decide differently";
export const validity = "validity: if all begin with the same value, no other is decided";
const termination = "termination: every node that stays up decides";

export const alwaysOf = (inputs: Inputs) => ({
  [agreement]: (nodes: Nodes) => areEqual(decisionsOf(nodes)),
  [validity]: (nodes: Nodes) =>
    !areEqual(inputs) || decisionsOf(nodes).every((decision) => decision === inputs[0]),
});

export const sometimesOf = (inputs: Inputs) => ({
  "a value is decided though the inputs differ": (nodes: Nodes) =>
    !areEqual(inputs) && decisionsOf(nodes).length > 0,
});

export const eventuallyWithin = (withinMs: number) => ({
  [termination]: {
    withinMs,
    holds: (nodes: Nodes) => nodes.every(({ up, state }) => !up || state.inner.decision !== null),
  },
});

/** The input of a node. Throws a `Mistake` if there are fewer inputs than nodes. */
export function inputOf(inputs: Inputs, self: NodeId, cluster: readonly NodeId[]): number {
  const input = inputs[cluster.indexOf(self)];
  if (input === undefined)
    throw new Mistake(
      `There are ${inputs.length} inputs for ${cluster.length} nodes: give one to each, inputs: [0, 1, 1].`,
    );
  return input;
}

/** The known values and the received ones, sorted and without duplicates. */
export const union = (known: readonly number[], heard: readonly number[]): readonly number[] =>
  heard.every((value) => known.includes(value))
    ? known
    : [...new Set([...known, ...heard])].sort((a, b) => a - b);
