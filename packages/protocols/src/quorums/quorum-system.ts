/**
 * Quorum systems: sets of nodes of which any two overlap, so that a read reaches a node that has the last write. Pure functions.
 * Garcia-Molina & Barbara, "How to assign votes in a distributed system", JACM 32(4), 1985; Naor & Wool, "The load, capacity, and
 * availability of quorum systems", SIAM J. Comput. 27(2), 1998.
 * Left out: weighted votes. A node with two votes would be two nodes that fail together, and these functions assume independent
 * failures.
 */
import { Mistake, type NodeId } from "@lightcone/simulation";
import { checkedOptions, nameNodes } from "@lightcone/simulation/parts";
import { choices } from "./availability.ts";

/** The maximum number of quorums. Each one is a list, and more would not fit into memory. */
const most = 200_000;
const refuseMany = (count: number, advice: string): void => {
  if (count > most) throw new Mistake(`There are over 200,000 such quorums, too many to list: ${advice}.`);
};

/** The nodes, and their quorums. Any set that contains one of these is also a quorum. */
export type QuorumSystem = {
  readonly nodes: readonly NodeId[];
  readonly quorums: readonly (readonly NodeId[])[];
};

/**
 * All sets of `size` nodes. Any two overlap if `size` is more than half.
 *
 * @example
 * intersects(threshold(["A", "B", "C"], 1), threshold(["A", "B", "C"], 3)); // read from one, write to all
 */
export function threshold(cluster: number | readonly NodeId[], size: number): QuorumSystem {
  const nodes = nameNodes(cluster, "threshold");
  const choose = (from: number, left: number): NodeId[][] =>
    left === 0
      ? [[]]
      : nodes
          .slice(from, nodes.length - left + 1)
          .flatMap((node, i) => choose(from + i + 1, left - 1).map((rest) => [node, ...rest]));
  if (!Number.isInteger(size) || size < 1 || size > nodes.length)
    throw new Mistake(
      `A quorum cannot have ${size} of ${nodes.length} nodes: choose a size from 1 to ${nodes.length}.`,
    );
  refuseMany(choices(nodes.length)[size]!, "use fewer nodes, or thresholdAvailability, which needs no list");
  return { nodes, quorums: choose(0, size) };
}

export const majorities = (nodes: number | readonly NodeId[]): QuorumSystem =>
  threshold(nodes, Math.floor(nameNodes(nodes, "majorities").length / 2) + 1);

/** One node decides alone. Nothing works when it is down, and it carries the whole load. */
export const singleton = (node: NodeId): QuorumSystem => ({ nodes: [node], quorums: [[node]] });

/**
 * Nodes in a grid. A quorum is a full row and one node of every other row (Cheung, Ammar & Ahamad, "The grid protocol", IEEE TKDE
 * 4(6), 1992), or a full row and a full column (Maekawa, "A √N algorithm for mutual exclusion in decentralized systems", TOCS
 * 3(2), 1985).
 */
export function grid(
  rows: readonly (readonly NodeId[])[],
  options: { readonly crossing: "every row" | "column" },
): QuorumSystem {
  const { crossing } = checkedOptions("grid", options, { crossing: ["every row", "column"] });
  const [first = []] = rows;
  if (first.length === 0 || rows.some((row) => row.length !== first.length))
    throw new Mistake("A grid needs rows of equal length, with at least one node each.");
  if (crossing === "every row")
    refuseMany(rows.length * first.length ** rows.length, "use fewer or shorter rows");
  const columns = first.map((_, i) => rows.map((row) => row[i]!));
  const covers = crossing === "column" ? columns : oneOfEach(rows);
  const quorums = rows.flatMap((row) => covers.map((cover) => [...row, ...cover]));
  return { nodes: rows.flat(), quorums: distinct(quorums.map((quorum) => [...new Set(quorum)].sort())) };
}

const oneOfEach = (rows: readonly (readonly NodeId[])[]): NodeId[][] =>
  rows.reduce<NodeId[][]>(
    (covers, row) => covers.flatMap((cover) => row.map((node) => [...cover, node])),
    [[]],
  );

const distinct = (sets: readonly NodeId[][]): NodeId[][] => [
  ...new Map(sets.map((set) => [set.join("\n"), set])).values(),
];

/** Whether these nodes contain a quorum. */
export const isQuorum = ({ quorums }: QuorumSystem, nodes: readonly NodeId[]): boolean =>
  quorums.some((quorum) => quorum.every((node) => nodes.includes(node)));
