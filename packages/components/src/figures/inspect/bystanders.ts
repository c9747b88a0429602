import type { Execution } from "@lightcone/diagrams/executions";

/** Up to this many lanes, an empty one takes little room, and its silence may be the point. */
const fewNodes = 4;

/** The nodes that only start while others exchange messages. Their lanes would cross every arrow, and show nothing. */
export function bystandersOf({ nodes, events, envelopes, violations, cuts }: Execution): number[] {
  if (nodes.length <= fewNodes || envelopes.length === 0 || cuts.length > 0) return [];
  const involved = new Set(violations.map(({ event }) => events[event]?.node));
  for (const { kind, node } of events) if (kind !== "start") involved.add(node);
  for (const { from, to } of envelopes) involved.add(from).add(to);
  return [...nodes.keys()].filter((node) => !involved.has(node));
}
