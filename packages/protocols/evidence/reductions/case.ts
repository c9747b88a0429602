/** The explorations in which reductions are compared with the full search, and the parts that they are made of. */
import type { ExploreOptions } from "@lightcone/checkers";
import {
  asynchronous,
  closedLoop,
  crashRecovery,
  crashStop,
  type NodeId,
  perfectClocks,
  type SystemModel,
  systemModel,
} from "@lightcone/simulation";

export type Options = ExploreOptions<never>;
export type Symmetry = NonNullable<ExploreOptions<unknown>["symmetry"]>;

/** The arguments of `explore`. */
export type Setup = { readonly protocol: object; readonly options: object };

/** A broken variant of a protocol. */
export type Variant = {
  readonly protocol: object;
  /** Default: the options of the correct protocol. */
  readonly options?: object;
  /** The scene that catches it. It is used if it is small enough. */
  readonly own?: Setup;
};

export type Case = Setup & {
  readonly mutants?: Readonly<Record<string, Variant>>;
  /** Given if some nodes can be exchanged. */
  readonly symmetry?: Symmetry;
  /** The mutants that distinguish these nodes. The explorer must refuse their symmetry. */
  readonly asymmetric?: readonly string[];
};

/** The cases of one entry point, by name. `size` is 0, or 1 for wider bounds. */
export type Cases = (size: number) => Readonly<Record<string, Case>>;

export const stops = { failures: crashStop({ f: 1 }) };
export const restarts = { failures: crashRecovery({ f: 1 }) };

/** Any order of events, with a limit on timeouts, at most one crash, and clocks that stand still. */
export const anyOrder = (
  nodes: number | readonly NodeId[],
  timeouts: number,
  parts: Partial<SystemModel> = {},
  more: Partial<Options> = {},
): Options => ({
  nodes,
  model: systemModel({ timing: asynchronous(), clocks: perfectClocks, ...parts }),
  ...more,
  bounds: { timeouts, crashes: 1, cuts: false, clockReadingsMs: [0], ...more.bounds },
});

/** One client that sends one request. */
export const asking = (operation: unknown, at: NodeId = "A") => ({
  workload: closedLoop({ clients: 1, operations: 1, mix: [{ operation }], at }),
});

/** Mutants that are given as changed rules or as algorithms, made into protocols. */
export const built = <Mutant>(
  mutants: Readonly<Record<string, Mutant>>,
  build: (mutant: Mutant) => Variant,
) => Object.fromEntries(Object.entries(mutants).map(([name, mutant]) => [name, build(mutant)]));

type Rename = (node: NodeId) => NodeId;

/**
 * The symmetry of nodes whose names occur only as words in strings and keys. Lists of names are sorted, and so
 * are lists of records if the protocol keeps them `sortedBy` a field. The explorer checks that this fits the protocol.
 */
export function byName(nodes: readonly NodeId[], sortedBy = ""): Symmetry {
  const nameIn = (part: unknown) =>
    typeof part === "string" ? part : (part as Record<string, NodeId> | null)?.[sortedBy];
  const renamed = (value: unknown, rename: Rename): unknown => {
    if (typeof value === "string") return value.split(" ").map(rename).join(" ");
    if (typeof value !== "object" || value === null) return value;
    if (!Array.isArray(value))
      return Object.fromEntries(
        Object.entries(value).map((entry) => entry.map((part) => renamed(part, rename))),
      );
    const list = value.map((part) => renamed(part, rename));
    const hasNames = list.some((part) => nodes.includes(nameIn(part) ?? ""));
    return hasNames ? list.sort((a, b) => (nameIn(a)! < nameIn(b)! ? -1 : 1)) : list;
  };
  return { nodes, state: renamed, message: renamed, durable: renamed, memory: renamed };
}
