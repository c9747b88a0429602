/** The property of Dynamo that holds only at the end of a run. */
import type { Eventually } from "@lightcone/simulation";
import { nodesOf } from "../../src/dynamo/preference-list.ts";
import type { Holding } from "../../src/dynamo/properties.ts";
import type { State } from "../../src/dynamo/state.ts";
import { cachedByFields, type NodesWith } from "../../src/shared/cached.ts";

/** Holds only after the last fault: see `convergesAfter`. */
export const convergence =
  "in the end all who should store a key have the same versions of it, and nobody else has any";

/** For runs whose faults end: `{ ...dynamo(), eventually: convergesAfter(5_000) }`. */
export const convergesAfter = (
  afterMs: number,
  withinMs = 20_000,
  N = 3,
): Readonly<Record<string, Eventually<State>>> => ({
  [convergence]: {
    afterMs,
    withinMs,
    holds: cachedByFields(["members", "stored", "kept"], haveConverged(N)),
  },
});

const isSame = ([first, ...others]: readonly unknown[]): boolean =>
  others.every((other) => other === first || JSON.stringify(other) === JSON.stringify(first));

const haveConverged = (N: number) => (nodes: NodesWith<Holding & Pick<State, "members">>) => {
  if (nodes.some(({ state }) => Object.keys(state.kept).length > 0)) return false;
  if (!isSame(nodes.map(({ state }) => state.members))) return false;
  const replicas = Math.min(N, nodesOf(nodes[0]!.state.members).length);
  const keys = new Set(nodes.flatMap(({ state }) => Object.keys(state.stored)));
  return [...keys].every((key) => {
    const have = nodes.flatMap(({ state }) => (key in state.stored ? [state.stored[key]] : []));
    return have.length === replicas && isSame(have);
  });
};
