/** The properties that must hold after every event. `client-history.ts` judges the clients' results. */
import type { EventView, Monitor, NodeId, NodeView, Protocol } from "@lightcone/simulation";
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

/** A transaction begins when its first request reaches a leader. It has committed when a replica shows its writes. */
function follow(memory: Commits, { node }: EventView, nodes: Nodes): Commits {
  const { holding, waiting, store } = stateOf(nodes, node);
  let begun = memory;
  for (const id in holding) begun = begin(begun, id);
  for (const { transaction } of waiting) begun = begin(begun, transaction.id);
  return memory.applied[node] === store.applied ? begun : withOutcomes(begun, node, store);
}

const begin = (memory: Commits, id: string): Commits =>
  memory.seen[id] === undefined ? { ...memory, seen: { ...memory.seen, [id]: memory.latestMs } } : memory;

function withOutcomes(memory: Commits, node: NodeId, store: Store): Commits {
  const { seen } = memory;
  let { outcomes, latestMs, isExternal, isAtomic } = memory;
  for (const id in store.outcomes) {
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

const commits = (holds: (memory: Commits) => boolean): Monitor<State, Commits> => ({
  init: { applied: {}, outcomes: {}, seen: {}, latestMs: 0, isExternal: true, isAtomic: true },
  step: follow,
  holds,
});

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
    [externalConsistency]: commits(({ isExternal }) => isExternal),
    [atomicity]: commits(({ isAtomic }) => isAtomic),
  } as unknown as NonNullable<Properties["monitors"]>,
  sometimes: {
    "a transaction commits": (nodes) =>
      nodes.some(({ state }) => Object.values(state.store.outcomes).some(Boolean)),
  },
});
