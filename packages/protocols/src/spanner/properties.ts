/** The properties that must hold after every event. `evidence/spanner/client-history.ts` judges the clients' results. */
import type { Monitor, NodeId, NodeView, Protocol } from "@lightcone/simulation";
import { changedKeys } from "../shared/changed-keys.ts";
import { groupOfPlace } from "./group.ts";
import type { Lease } from "./leases.ts";
import type { Message, State, Timer } from "./state.ts";
import type { Store } from "./store.ts";

type Properties = Pick<Protocol<State, Message, Timer>, "always" | "monitors" | "sometimes">;
type Nodes = readonly NodeView<State>[];

export const trueTime = "the assumption: there is a time that all intervals of TrueTime contain";
export const disjointLeases = "the leases of two leaders of a group are disjoint";
export const externalConsistency = "external consistency: what begins after a commit gets a later timestamp";
export const atomicity = "a transaction has one outcome and one timestamp in all groups";

/** No interval ends before the beginning of an interval that was read earlier. */
const clocks: Monitor<State, { readonly begunMs: number; readonly isRight: boolean }> = {
  init: { begunMs: 0, isRight: true },
  step(memory, { node, kind }, nodes) {
    if (kind !== "message" && kind !== "timer") return memory; // no other handler reads a clock
    const { now } = stateOf(nodes, node);
    return {
      begunMs: Math.max(memory.begunMs, now.earliestMs),
      isRight: memory.isRight && now.latestMs >= memory.begunMs,
    };
  },
  holds: ({ isRight }) => isRight,
};

type Commits = {
  readonly applied: Readonly<Record<NodeId, number>>;
  readonly outcomes: Readonly<Record<string, number | null>>;
  /** For each transaction, the latest commit that was visible when it began. */
  readonly seen: Readonly<Record<string, number>>;
  readonly latestMs: number;
  readonly isExternal: boolean;
  readonly isAtomic: boolean;
};

/** For each replica, outcomes that the memory already contains. */
type Counted = Map<NodeId, Store["outcomes"]>;

/** A transaction begins when its first request reaches a leader. It has committed when a replica shows its writes. */
function follow(
  memory: Commits,
  node: NodeId,
  { holding, waiting, store }: State,
  counted: Counted,
): Commits {
  let begun = memory;
  for (const id in holding) begun = begin(begun, id);
  for (const { transaction } of waiting) begun = begin(begun, transaction.id);
  if (memory.applied[node] === store.applied) return begun;
  const ids = changedKeys(counted.get(node), store.outcomes);
  counted.set(node, store.outcomes);
  return withOutcomes(begun, node, store, ids);
}

const begin = (memory: Commits, id: string): Commits =>
  memory.seen[id] === undefined ? { ...memory, seen: { ...memory.seen, [id]: memory.latestMs } } : memory;

function withOutcomes(memory: Commits, node: NodeId, store: Store, ids: readonly string[]): Commits {
  const { seen } = memory;
  let { outcomes, latestMs, isExternal, isAtomic } = memory;
  for (const id of ids) {
    const atMs = store.outcomes[id] as number | null;
    const known = memory.outcomes[id];
    if (known === undefined) {
      outcomes = { ...outcomes, [id]: atMs };
      // A transaction that is not in `seen` began in this step.
      isExternal &&= atMs === null || atMs > (seen[id] ?? memory.latestMs);
    } else isAtomic &&= known === atMs;
    latestMs = Math.max(latestMs, atMs ?? latestMs);
  }
  const applied = { ...memory.applied, [node]: store.applied };
  return { applied, outcomes, seen, latestMs, isExternal, isAtomic };
}

const stateOf = (nodes: Nodes, node: NodeId): State => nodes.find(({ id }) => id === node)!.state;

/** Two monitors with the same memory, which is computed once per event. */
function commitMonitors(): Record<string, Monitor<State, Commits>> {
  const init: Commits = {
    applied: {},
    outcomes: {},
    seen: {},
    latestMs: 0,
    isExternal: true,
    isAtomic: true,
  };
  const counted: Counted = new Map();
  let last: { before: Commits; node: NodeId; state: State; after: Commits } | undefined;
  const step: Monitor<State, Commits>["step"] = (before, { node }, nodes) => {
    const state = stateOf(nodes, node);
    if (last?.before === before && last.node === node && last.state === state) return last.after;
    if (last?.after !== before) counted.clear(); // this event belongs to another run
    last = { before, node, state, after: follow(before, node, state, counted) };
    return last.after;
  };
  return {
    [externalConsistency]: { init, step, holds: ({ isExternal }) => isExternal },
    [atomicity]: { init, step, holds: ({ isAtomic }) => isAtomic },
  };
}

/** Whether the last leases of two replicas are disjoint. Each replica keeps only its last one, which may have been renewed. */
const areDisjoint = ({ held }: Lease, { held: other }: Lease): boolean =>
  !held || !other || held.endMs <= other.startMs || other.endMs <= held.startMs;

export const properties = (groups: number): Properties => ({
  always: {
    [disjointLeases](nodes) {
      const groupOf = (place: number) => groupOfPlace(place, nodes.length, groups);
      for (let i = 0; i < nodes.length; i++)
        for (let j = i + 1; j < nodes.length && groupOf(j) === groupOf(i); j++)
          if (!areDisjoint(nodes[i]!.state.lease, nodes[j]!.state.lease)) return false;
      return true;
    },
  },
  monitors: {
    [trueTime]: clocks,
    ...commitMonitors(),
  } as unknown as NonNullable<Properties["monitors"]>,
  sometimes: {
    "a transaction commits": (nodes) =>
      nodes.some(({ state }) => Object.values(state.store.outcomes).some(Boolean)),
  },
});
