/**
 * Versions of an object, with vector clocks that show which version descends from which, and which ones are siblings —
 * DeCandia et al., "Dynamo", SOSP 2007, §4.4. Pure functions.
 */
import type { NodeId, Value } from "@lightcone/simulation";
import { isWithin, merged, type Vector } from "../logical-clocks/index.ts";
import { isBefore } from "../logical-clocks/vector.ts";

/** The versions from which a write descends. A client receives it with a read, and returns it with its next write. */
export type Past = {
  readonly clock: Vector;
  /** For each pair of the clock, the time when its node last updated the object. Only present if clocks are truncated. */
  readonly updatedMs?: Vector;
};
export type Version = Past & { readonly value: Value };

export const noPast: Past = { clock: {} };

const order = ({ clock }: Version): string => JSON.stringify(clock);

/** Syntactic reconciliation: removes each version from which another one descends. The others are siblings, sorted. */
export const reconcile = (versions: readonly Version[]): readonly Version[] =>
  versions
    .filter(
      ({ clock }, i) =>
        !versions.some(
          (other, j) =>
            j !== i && (isBefore(clock, other.clock) || (j < i && order(other) === order(versions[i]!))),
        ),
    )
    .sort((a, b) => (order(a) < order(b) ? -1 : 1));

/** Whether one of these versions is the given one, or descends from it. */
export const covers = (versions: readonly Version[], { clock }: Past): boolean =>
  versions.some((version) => isWithin(clock, version.clock));

/** The `past` of a write that replaces all of these siblings. */
export const pastOf = (versions: readonly Past[]): Past =>
  versions.reduce<Past>((past, { clock, updatedMs }) => {
    const known = merged(past.clock, clock);
    return updatedMs
      ? { clock: known, updatedMs: merged(past.updatedMs ?? {}, updatedMs) }
      : { clock: known };
  }, noPast);

/** The vector clock of a new version: the coordinator of the write sets its own pair. */
export const countedBy = (node: NodeId, count: number, { clock }: Past): Vector =>
  merged(clock, { [node]: count });

/**
 * The clock truncation scheme: keeps the `limit` pairs whose nodes have updated the object most recently. The pair of
 * the writer always stays, even if its clock is behind, because otherwise two versions could have the same vector
 * clock.
 */
export function truncated({ clock, updatedMs = {} }: Past, limit: number, writer?: NodeId): Past {
  const lastOf = (node: NodeId) => updatedMs[node] ?? 0;
  const kept = Object.keys(clock)
    .sort((a, b) => Number(b === writer) - Number(a === writer) || lastOf(b) - lastOf(a) || (a < b ? -1 : 1))
    .slice(0, limit)
    .sort();
  return {
    clock: Object.fromEntries(kept.map((node) => [node, clock[node]!])),
    updatedMs: Object.fromEntries(kept.map((node) => [node, lastOf(node)])),
  };
}
