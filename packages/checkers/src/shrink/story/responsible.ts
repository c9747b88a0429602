import { type Always, causalPast, type Execution, type NodeId, type Run } from "@lightcone/simulation";
import { linksOf } from "@lightcone/simulation/parts";
import { minimize } from "../minimize.ts";

/** The nodes whose states violate the property, and the events that may have led to it. */
export type Responsible = { readonly nodes: readonly NodeId[]; readonly past: ReadonlySet<number> };

/**
 * For a property of a single moment, these are the nodes without which it would hold. For a property that compares two
 * states of one node, it is that node. Otherwise they are all nodes, or the clients whose operations show the anomaly.
 */
export function responsibleFor(
  run: Run,
  execution: Execution,
  property: string | null,
  clients: readonly string[],
): Responsible {
  const event = run.violations.find((violation) => violation.property === property)?.event;
  if (property === null || event === undefined) {
    const seen = clients.length > 0 ? clients : run.options.clients;
    const lasts = lastEvents(execution, seen.length > 0 ? seen : run.nodes, execution.events.length - 1);
    return { nodes: run.nodes, past: pastOf(execution, lasts) };
  }
  const { always = {}, onStep = {} } = run.protocol;
  if (Object.hasOwn(onStep, property)) {
    const node = execution.nodes[execution.events[event]!.node]!;
    return { nodes: [node], past: pastOf(execution, [event]) };
  }
  const nodes = Object.hasOwn(always, property) ? nodesBreaking(always[property]!, run, event) : run.nodes;
  return { nodes, past: pastOf(execution, [...lastEvents(execution, nodes, event), event]) };
}

/**
 * A minimal set of nodes that violates the property, found by leaving out one node after another. The set must satisfy it
 * at first and just before the event: "some node has the photo" is also false for a node that never had it.
 */
function nodesBreaking(holds: Always<never>, run: Run, event: number): readonly NodeId[] {
  const isWatched = (id: NodeId) => !Object.hasOwn(run.options.byzantine, id);
  const worldAt = (at: number) => (run as Run<never>).worldAt(at).nodes;
  const earlier = [run.nodes.length - 1, event - 1].filter((at) => at >= 0 && at < event).map(worldAt);
  const now = worldAt(event);
  const breaks = (left: readonly NodeId[]): boolean => {
    if (left.length === 0) return false;
    const holdsIn = (nodes: typeof now) => holds(nodes.filter(({ id }) => left.includes(id)) as never);
    try {
      return holdsIn(now) === false && earlier.every(holdsIn);
    } catch {
      return false; // the property needs the nodes that were left out
    }
  };
  const watched = run.nodes.filter(isWatched);
  return breaks(watched) ? minimize(watched, breaks) : watched;
}

function lastEvents(execution: Execution, names: readonly NodeId[], upTo: number): number[] {
  const { byNode } = linksOf(execution);
  return names.flatMap((name) => {
    const last = byNode[execution.nodes.indexOf(name)]?.findLast((event) => event <= upTo);
    return last === undefined ? [] : [last];
  });
}

const pastOf = (execution: Execution, events: readonly number[]): ReadonlySet<number> =>
  new Set(events.flatMap((event) => [...causalPast(execution, event)]));
