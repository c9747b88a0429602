/** The conditions of mutual exclusion (Lamport 1978, I to III), for algorithms that order requests by logical time. */
import type { NodeId, NodeView } from "@lightcone/simulation";

/** A request with its logical time. The nodes' names break ties, so all requests are in one total order. */
export type Asked = { readonly time: number; readonly node: NodeId };

export const isEarlier = (a: Asked, b: Asked): boolean =>
  a.time < b.time || (a.time === b.time && a.node < b.node);

/** The part of the state that the properties need. */
export type Contender = {
  readonly phase: "idle" | "waits" | "inside";
  readonly asked: Asked | null;
  readonly left: number; //                     how many times it will still enter
};

/** How often each node enters, how long it stays inside, and the mean time between its entries. */
export type Options = { readonly turns: number; readonly insideMs: number; readonly awayMs: number };

type Nodes = readonly NodeView<Contender>[];
const those = (nodes: Nodes, phase: Contender["phase"]) =>
  nodes.filter(({ up, state }) => up && state.phase === phase).map(({ state }) => state);

export const exclusion = "mutual exclusion: at most one node is inside";
const order = "whoever is inside asked before all who wait";
export const progress = "everybody has been inside as often as it wanted";

export const properties = {
  always: {
    [exclusion]: (nodes: Nodes) => those(nodes, "inside").length <= 1,
    [order]: (nodes: Nodes) =>
      those(nodes, "inside").every((inside) =>
        those(nodes, "waits").every((waiting) => isEarlier(inside.asked!, waiting.asked!)),
      ),
  },
  sometimes: {
    "a node waits for another one": (nodes: Nodes) =>
      those(nodes, "inside").length > 0 && those(nodes, "waits").length > 0,
    [progress]: (nodes: Nodes) => nodes.every(({ state }) => state.phase === "idle" && state.left === 0),
  },
};
