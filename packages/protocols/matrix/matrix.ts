/**
 * The matrix: every agreement protocol of the course in every setting, with the number of nodes at the bound and with
 * one fewer.
 */
import { checkedOptions } from "@lightcone/simulation/parts";
import { candidates } from "./candidates/index.ts";
import { type Effort, type Entry, tryAttacks } from "./entry.ts";
import { failures, type Setting, type Size, timings } from "./settings.ts";
import { sizesOf } from "./table-one.ts";

/** The position of an entry. Protocols that need signatures are left out if signatures can be forged. */
export type Place = Setting & Size & { readonly protocol: string };

const settingRules = { timing: timings, failures };

export const places: readonly Place[] = candidates.flatMap(({ name, signs }) =>
  failures
    .filter((failure) => !(signs && failure === "lies"))
    .flatMap((failure) =>
      timings.flatMap((timing) =>
        sizesOf({ timing, failures: failure }).map((size) => ({
          protocol: name,
          timing,
          failures: failure,
          ...size,
        })),
      ),
    ),
);

/** Computes the entry for this place. */
export function entryAt(place: Place, effort: Effort): Entry {
  const rules = {
    protocol: candidates.map(({ name }) => name),
    ...settingRules,
    nodes: "number",
    faulty: "number",
  } as const;
  const { protocol, timing, failures, nodes, faulty } = checkedOptions(
    "entryAt",
    place,
    rules,
    Object.keys(rules),
  );
  checkedOptions("entryAt", effort, { seeds: "number", states: "number" }, ["seeds", "states"]);
  const candidate = candidates.find(({ name }) => name === protocol)!;
  return tryAttacks(candidate, { timing, failures }, { nodes, faulty }, effort);
}
