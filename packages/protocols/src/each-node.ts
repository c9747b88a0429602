import type { NodeView } from "@lightcone/simulation";

/**
 * A property of every node. `partOf` returns an object that is replaced whenever the result may change. The last part
 * that passed is remembered for each node, and is not checked again.
 */
export function ofEachNode<State>(
  partOf: (state: State) => object,
  holds: (state: State) => boolean,
): (nodes: readonly NodeView<State>[]) => boolean {
  const passed: object[] = [];
  return (nodes) =>
    nodes.every(({ state }, place) => {
      const part = partOf(state);
      if (passed[place] !== part && !holds(state)) return false;
      passed[place] = part;
      return true;
    });
}
