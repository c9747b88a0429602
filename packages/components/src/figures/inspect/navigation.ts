import type { Layout } from "@lightcone/diagrams/executions";

/** Directions from an event to another one: along the time of its node, or to the neighboring node. */
export type Way = "earlier" | "later" | "first" | "last" | "previous-node" | "next-node";

/** The next visible event in this direction; null if there is none. */
export function neighbor(layout: Layout, from: number, way: Way): number | null {
  const node = layout.execution.events[from]?.node;
  if (node === undefined) return null;
  if (way === "previous-node") return besides(layout, from, node, -1);
  if (way === "next-node") return besides(layout, from, node, 1);
  const last = layout.execution.events.length - 1;
  const found = {
    earlier: () => seek(layout, node, from - 1, -1),
    later: () => seek(layout, node, from + 1, 1),
    first: () => seek(layout, node, 0, 1),
    last: () => seek(layout, node, last, -1),
  }[way]();
  return found === from ? null : found;
}

/** The first visible event of a node, from `begin` on in the direction of `step`. */
function seek({ execution: { events }, shows }: Layout, node: number, begin: number, step: 1 | -1) {
  for (let event = begin; event >= 0 && event < events.length; event += step)
    if (events[event]!.node === node && shows.event(event)) return event;
  return null;
}

/** The event nearest in time on the next visible node that has any; the earlier one if two are equally near. */
function besides(layout: Layout, from: number, node: number, step: 1 | -1): number | null {
  const { events } = layout.execution;
  const { rows } = layout.frame;
  const distance = (event: number) => Math.abs(events[event]!.at - events[from]!.at);
  for (let row = rows[node]! + step; row >= 0 && row < rows.length; row += step) {
    const other = rows.indexOf(row);
    let nearest: number | null = null;
    for (let event = 0; event < events.length; event++)
      if (
        events[event]!.node === other &&
        layout.shows.event(event) &&
        (nearest === null || distance(event) < distance(nearest))
      )
        nearest = event;
    if (nearest !== null) return nearest;
  }
  return null;
}

type Orientation = "horizontal" | "vertical";

const ways: Readonly<Record<Orientation, Readonly<Record<string, Way>>>> = {
  horizontal: { ArrowLeft: "earlier", ArrowRight: "later", ArrowUp: "previous-node", ArrowDown: "next-node" },
  vertical: { ArrowUp: "earlier", ArrowDown: "later", ArrowLeft: "previous-node", ArrowRight: "next-node" },
};

/** The direction of a key: arrow keys follow the drawing, Home and End lead to the ends of the node's line. */
export function wayOfKey(key: string, orientation: Orientation): Way | null {
  if (key === "Home") return "first";
  if (key === "End") return "last";
  return ways[orientation][key] ?? null;
}
