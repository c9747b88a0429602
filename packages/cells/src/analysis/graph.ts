/** The nodes that each node needs, by name. */
export type Graph = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * All nodes that a node needs, directly or indirectly, and then the node itself. Each comes after the nodes that it
 * needs, and otherwise in the order of `order`. A cycle stops where it closes.
 */
export function findChain(graph: Graph, order: readonly string[], id: string): string[] {
  const reached = findReachable(graph, id);
  const needed = order.filter((other) => reached.has(other));
  const places = new Map(needed.map((other, place) => [other, place]));
  const done: string[] = [];
  const seen = new Set([id]);
  const visit = (node: string) => {
    if (seen.has(node)) return;
    seen.add(node);
    const waiting = [...(graph.get(node) ?? [])].filter((other) => !seen.has(other));
    waiting.sort((a, b) => places.get(a)! - places.get(b)!).forEach(visit);
    done.push(node);
  };
  needed.forEach(visit);
  return [...done, id];
}

/** All other nodes that need this one, directly or indirectly, in the order of `order`. */
export function findDependents(graph: Graph, order: readonly string[], id: string): string[] {
  const reached = findReachable(reverseGraph(graph), id);
  return order.filter((other) => other !== id && reached.has(other));
}

/** The nodes of each cycle, in the order of `order`. Nodes that need one another belong to the same cycle. */
export function findCycles(graph: Graph, order: readonly string[]): string[][] {
  const users = reverseGraph(graph);
  const earlier = new Set<string>();
  const found: string[][] = [];
  for (const id of order) {
    // The first node of a cycle needs itself or a later one.
    const mayBeFirst = [...(graph.get(id) ?? [])].some((other) => !earlier.has(other));
    earlier.add(id);
    if (!mayBeFirst || found.some((cycle) => cycle.includes(id))) continue;
    const needed = findReachable(graph, id);
    if (!needed.has(id)) continue;
    const needing = findReachable(users, id);
    found.push(order.filter((other) => needed.has(other) && needing.has(other)));
  }
  return found;
}

/** The nodes that need each node. */
function reverseGraph(graph: Graph): Graph {
  const users = new Map([...graph.keys()].map((node) => [node, new Set<string>()]));
  for (const [node, needed] of graph) for (const other of needed) users.get(other)?.add(node);
  return users;
}

/** The nodes that can be reached in one step or more. The node itself is included only if it is in a cycle. */
function findReachable(graph: Graph, id: string): Set<string> {
  const reached = new Set<string>();
  const waiting = [...(graph.get(id) ?? [])];
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    if (reached.has(at)) continue;
    reached.add(at);
    waiting.push(...(graph.get(at) ?? []));
  }
  return reached;
}
