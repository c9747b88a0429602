import type { NodeView } from "@lightcone/simulation";

/**
 * A property of every two nodes that compares a part of their states. Most events change few states, and a state is
 * never modified in place. So the last compared parts are remembered for each pair, and the same two are not compared
 * again.
 */
export function ofEachPair<State, Part>(
  partOf: (state: State) => Part,
  agree: (a: Part, b: Part) => boolean,
): (nodes: readonly NodeView<State>[]) => boolean {
  const compared: (readonly [Part, Part])[] = [];
  return (nodes) => {
    const parts = nodes.map(({ state }) => partOf(state));
    for (let i = 0; i < parts.length; i++)
      for (let j = i + 1; j < parts.length; j++) {
        const a = parts[i]!;
        const b = parts[j]!;
        const pair = i * parts.length + j;
        const last = compared[pair];
        if (last?.[0] === a && last[1] === b) continue;
        if (!agree(a, b)) return false;
        compared[pair] = [a, b];
      }
    return true;
  };
}
