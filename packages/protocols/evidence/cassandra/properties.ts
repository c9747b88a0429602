/** The properties that only tests check: of the clients' history, and of the replicas once they are calm and repaired. */
import type { NodeView } from "@lightcone/simulation";
import { reconcile } from "../../src/cassandra/cells.ts";
import { replicasOf, type Topology } from "../../src/cassandra/placement.ts";
import type { State } from "../../src/cassandra/state.ts";
import { cachedByFields, type NodesWith } from "../../src/shared/cached.ts";
import { digestOf } from "../../src/shared/digest.ts";

type Nodes = readonly NodeView<State>[];
export const convergence = "the replicas of a key have the same row, with the last written cells";
/** A property of client histories: a checker tests it, not the simulator. */
export const linearizable = "clients see one register";

/** Holds after repair, when no request is in progress. A test decides when to check it. */
export const replicasAgree = (topology: Topology): ((nodes: Nodes) => boolean) => {
  function haveNewestRows(nodes: NodesWith<Pick<State, "table">>) {
    const keys = new Set(nodes.flatMap(({ state }) => Object.keys(state.table)));
    const cluster = nodes.map(({ id }) => id);
    return [...keys].every((key) => {
      const newest = nodes.reduce((row, { state }) => reconcile(row, state.table[key] ?? {}), {});
      return replicasOf(key, topology, cluster).every((replica) => {
        const { state } = nodes.find(({ id }) => id === replica)!;
        return digestOf(state.table[key] ?? {}) === digestOf(newest);
      });
    });
  }
  return cachedByFields(["table"], haveNewestRows);
};
