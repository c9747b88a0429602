import type { Settings } from "../settings.ts";

/** Whether the nodes with the indexes `low` and `high` are neighbors. */
type AreLinked = (low: number, high: number, count: number) => boolean;

const tree =
  (branching: number): AreLinked =>
  (low, high) =>
    low === Math.floor((high - 1) / branching);

const topologies: Readonly<Record<Settings["topology"], AreLinked>> = {
  grid(low, high, count) {
    const columns = Math.ceil(Math.sqrt(count));
    return high - low === columns || (high - low === 1 && high % columns !== 0);
  },
  line: tree(1),
  total: () => true,
  tree: tree(2),
  tree2: tree(2),
  tree3: tree(3),
  tree4: tree(4),
};

/** The neighbors that the `topology` message suggests to each node. The network does not enforce them. */
export function neighborsOf({
  nodes,
  topology,
}: Pick<Settings, "nodes" | "topology">): Record<string, string[]> {
  const areLinked = (a: number, b: number) =>
    a !== b && topologies[topology](Math.min(a, b), Math.max(a, b), nodes.length);
  return Object.fromEntries(nodes.map((node, a) => [node, nodes.filter((_, b) => areLinked(a, b))]));
}
