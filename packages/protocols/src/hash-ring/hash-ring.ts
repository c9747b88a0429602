/**
 * Consistent hashing, with virtual nodes and preference lists. Pure functions.
 * Paper: Karger et al., "Consistent hashing and random trees", STOC 1997; DeCandia et al., "Dynamo: Amazon's highly
 * available key-value store", SOSP 2007, §4.2 and 4.3.
 * Departures: tokens have 32 bits, not 128 as in Dynamo or 64 as in Cassandra.
 */
import { draw, type NodeId, stream } from "@lightcone/simulation";
import { nameNodes } from "@lightcone/simulation/parts";

/** A position on the ring, from 0 to 2^32 - 1. After the last one comes the first. */
export type Token = number;

/** A position that belongs to a node. Each node has several, spread over the ring. */
export type VirtualNode = { readonly token: Token; readonly node: NodeId };

/** All virtual nodes, sorted by token. */
export type Ring = readonly VirtualNode[];

const size = 2 ** 32;

/**
 * The position of a key on the ring: a hash from 0 to 2^32 - 1.
 *
 * @example
 * tokenOf("cart of Ann");
 */
export const tokenOf = (key: string): Token => size * draw(stream(0, "key", key), 0);

/**
 * A node's tokens depend only on its name, so adding or removing a node does not move the others.
 *
 * @example
 * ringOf(["A", "B", "C"], 2);
 */
export const ringOf = (nodes: number | readonly NodeId[], tokensPerNode = 8): Ring =>
  nameNodes(nodes, "ringOf")
    .flatMap((node) => {
      const places = stream(0, "node", node);
      return Array.from({ length: tokensPerNode }, (_, i) => ({ token: size * draw(places, i), node }));
    })
    .sort((a, b) => a.token - b.token || (a.node < b.node ? -1 : 1));

/** All nodes, in the order in which they appear clockwise from the key. */
export function walkFrom(ring: Ring, key: string): readonly NodeId[] {
  const token = tokenOf(key);
  const first = ring.findIndex((virtual) => virtual.token >= token);
  const walk = first === -1 ? ring : [...ring.slice(first), ...ring.slice(0, first)];
  return [...new Set(walk.map(({ node }) => node))];
}

/**
 * The nodes that store a key: the first `replicas` different nodes clockwise from it.
 *
 * @example
 * preferenceList(ringOf(["A", "B", "C", "D"]), "cart of Ann", 3);
 */
export const preferenceList = (ring: Ring, key: string, replicas: number): readonly NodeId[] =>
  walkFrom(ring, key).slice(0, replicas);

/**
 * The share of the ring for which each node comes first.
 *
 * @example
 * [1, 100].map((tokens) => sharesOf(ringOf(["A", "B", "C"], tokens)));
 */
export function sharesOf(ring: Ring): Readonly<Record<NodeId, number>> {
  const shares: Record<NodeId, number> = {};
  ring.forEach(({ token, node }, i) => {
    const before = i === 0 ? ring.at(-1)!.token - size : ring[i - 1]!.token;
    shares[node] = (shares[node] ?? 0) + (token - before) / size;
  });
  return shares;
}
