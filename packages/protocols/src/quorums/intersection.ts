/**
 * The intersection of quorums. If nodes only crash, two quorums must share a node. If f nodes may be Byzantine, they must share a
 * correct one: f + 1 nodes if the data authenticates itself, and 2f + 1 if correct copies must outvote false ones (Malkhi &
 * Reiter, "Byzantine quorum systems", Distributed Computing 11(4), 1998). Flexible quorums must intersect only if they are of
 * different kinds, one that elects and one that decides (Howard, Malkhi & Spiegelman, "Flexible Paxos", OPODIS 2016).
 */
import type { NodeId } from "@lightcone/simulation";
import { checkedOptions } from "@lightcone/simulation/parts";
import type { QuorumSystem } from "./quorum-system.ts";

export type Meeting = {
  /** The size of the smallest intersection. */
  readonly nodes: number;
  /** Two quorums with that intersection, one of each kind. */
  readonly witness: readonly [readonly NodeId[], readonly NodeId[]];
};

/**
 * The smallest intersection of a quorum of one system with a quorum of the other, or of the same system by default.
 *
 * @example
 * smallestMeeting(threshold(["A", "B", "C", "D"], 3));
 */
export function smallestMeeting(one: QuorumSystem, other: QuorumSystem = one): Meeting {
  let smallest: Meeting = { nodes: Infinity, witness: [[], []] };
  for (const a of one.quorums)
    for (const b of other.quorums) {
      const nodes = a.filter((node) => b.includes(node)).length;
      if (nodes < smallest.nodes) smallest = { nodes, witness: [a, b] };
    }
  return smallest;
}

/** Whether every quorum of one system intersects every quorum of the other. */
export const intersects = (one: QuorumSystem, other: QuorumSystem = one): boolean =>
  smallestMeeting(one, other).nodes > 0;

/** The largest number of nodes such that a quorum remains no matter which ones are down. */
export function tolerates({ nodes, quorums }: QuorumSystem): number {
  const isHit = (down: readonly NodeId[]) =>
    quorums.every((quorum) => quorum.some((node) => down.includes(node)));
  const canHit = (from: number, left: number, down: readonly NodeId[]): boolean =>
    left === 0
      ? isHit(down)
      : nodes.slice(from).some((node, i) => canHit(from + i + 1, left - 1, [...down, node]));
  let count = 0;
  while (count < nodes.length && !canHit(0, count + 1, [])) count++;
  return count;
}

/**
 * The quorum size for n nodes of which `crashes` may be down and `byzantine` others may lie, if the data authenticates itself.
 * Null if n is below 2c + 3b + 1 (UpRight: Clement et al., SOSP 2009).
 *
 * @example
 * [5, 6, 7].map((nodes) => hybridQuorum(nodes, { crashes: 1, byzantine: 1 }));
 */
export function hybridQuorum(
  n: number,
  faults: { readonly crashes: number; readonly byzantine: number },
): number | null {
  const { crashes, byzantine } = checkedOptions("hybridQuorum", faults, {
    crashes: "number",
    byzantine: "number",
  });
  const answering = n - crashes - byzantine; // waiting for more answers could take forever
  return 2 * answering - n > byzantine ? answering : null;
}
