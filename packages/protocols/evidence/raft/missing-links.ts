/** All networks of five servers in which a majority is fully connected, and whether Raft keeps a leader in them. */
import { servers, type Graph, leaderChanges } from "../../src/raft/missing-links.ts";
import type { Options } from "../../src/raft/state.ts";

const pairs = servers.flatMap((a, i) => servers.slice(i + 1).map((b) => a + b));
const isTriangle = (graph: Graph) =>
  graph.some((ab) => servers.some((c) => graph.includes(ab[1]! + c) && graph.includes(ab[0]! + c)));

/** The 636 graphs of five servers in which three can reach one another. */
export const withATriangle: readonly Graph[] = Array.from({ length: 2 ** pairs.length }, (_, set) =>
  pairs.filter((_, i) => set & (1 << i)),
).filter(isTriangle);

/** Whether there is a leader after ten seconds, and at most one was elected in the last five. */
export function hasStableLeader(graph: Graph, options: Partial<Options>, seed: number): boolean {
  const changes = leaderChanges(graph, options, { seed, fromMs: 5_000, forMs: 5_000 });
  return changes !== null && changes <= 1;
}

/** One graph of each shape, and how many graphs have that shape if servers are renamed. The 636 graphs have 20 shapes. */
export function shapes(graphs: readonly Graph[]): readonly (readonly [Graph, number])[] {
  const seen = new Set<string>();
  return graphs.flatMap((graph) => {
    if (seen.has(graph.join())) return [];
    const sameShape = new Set(orders(servers).map((names) => renamed(graph, names).join()));
    for (const other of sameShape) seen.add(other);
    return [[graph, sameShape.size] as const];
  });
}

const renamed = (graph: Graph, names: readonly string[]): Graph =>
  pairs.filter((pair) => {
    const [a, b] = [...pair].map((server) => servers[names.indexOf(server)]!);
    return graph.includes(a! < b! ? a! + b! : b! + a!);
  });

const orders = (items: readonly string[]): readonly (readonly string[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((first) =>
        orders(items.filter((item) => item !== first)).map((rest) => [first, ...rest]),
      );
