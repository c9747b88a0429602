/** The invariants of DynamoDB's nodes. */
import type { Monitor, NodeId, NodeView, Protocol } from "@lightcone/simulation";
import { properties as paxosProperties } from "../multi-paxos/properties.ts";
import { isLeading, leases } from "./lease.ts";
import { overlap, type PartitionId } from "./partitions.ts";
import { listOf, type Message, type Replica, type Server, tableOf, type Timer } from "./state.ts";

type Properties = Pick<Protocol<Server, Message, Timer>, "always" | "monitors" | "sometimes">;
type Nodes = readonly NodeView<Server>[];

export const oneLease = "no two leaders hold a lease for the same key";

/** Caches a result for each node until its state changes. States are immutable. */
function inEach<Found>(
  find: (replicas: readonly Replica[]) => Found,
): (nodes: Nodes, place: number) => Found {
  const known: { readonly state: Server; readonly found: Found }[] = [];
  return (nodes, place) => {
    const { state } = nodes[place]!;
    if (known[place]?.state !== state) known[place] = { state, found: find(listOf(state.replicas)) };
    return known[place].found;
  };
}

const some = (holds: (replica: Replica) => boolean) => {
  const has = inEach((replicas) => replicas.some(holds));
  return (nodes: Nodes): boolean => nodes.some((_, place) => has(nodes, place));
};

/** The replicas of a log, in the form that Multi-Paxos's properties expect. */
const logOf = (nodes: Nodes, of: PartitionId): readonly NodeView<Replica["paxos"]>[] =>
  nodes
    .filter(({ state }) => of in state.replicas)
    .map(({ id, up, state }) => ({ id, up, state: state.replicas[of]!.paxos }));

/**
 * Checks a property of Multi-Paxos for the log of each partition. Most events change one log or none, so unchanged logs
 * are skipped.
 */
function ofEachLog(holds: (nodes: never) => boolean) {
  let sound: Nodes = [];
  const isSound = (nodes: Nodes, { replicas }: Server, before: Server["replicas"]): boolean =>
    replicas === before ||
    listOf(replicas).every(
      ({ partition: { id }, paxos }) => paxos === before[id]?.paxos || holds(logOf(nodes, id) as never),
    );
  return (nodes: Nodes): boolean => {
    const last = sound.length === nodes.length ? sound : null;
    const areSound = nodes.every(({ state }, place) => {
      const before = last?.[place]!.state;
      return state === before || isSound(nodes, state, before?.replicas ?? {});
    });
    if (areSound) sound = nodes;
    return areSound;
  };
}

const leasedIn = inEach((replicas) =>
  replicas.filter((replica) => isLeading(replica) && !leases.isOver(replica)),
);

/** Replicas that hold a lease, on nodes that are up and not paused. */
function leasedOn(nodes: Nodes, paused: readonly NodeId[]): readonly Replica[] {
  const leased: Replica[] = [];
  for (let place = 0; place < nodes.length; place++) {
    const found = leasedIn(nodes, place);
    if (found.length > 0 && nodes[place]!.up && !paused.includes(nodes[place]!.id)) leased.push(...found);
  }
  return leased;
}

/**
 * The nodes that are paused, until each has its next event. Null once two leaders held a lease. A paused node serves no
 * requests.
 */
const served: Monitor<Server, readonly NodeId[] | null> = {
  init: [],
  step(memory, { node, kind }, nodes) {
    if (memory === null) return null;
    const others = memory.includes(node) ? memory.filter((other) => other !== node) : memory;
    const paused = kind === "pause" ? [...others, node].sort() : others;
    const leased = leasedOn(nodes, paused);
    const isShared = leased.some((a, i) => leased.some((b, j) => j > i && overlap(a.partition, b.partition)));
    return isShared ? null : paused;
  },
  holds: (memory) => memory !== null,
};

export const properties: Properties = {
  always: {
    ...Object.fromEntries(
      Object.entries(paxosProperties.always!).map(([name, holds]) => [name, ofEachLog(holds)]),
    ),
  },
  monitors: { [oneLease]: served },
  sometimes: {
    "a leader holds a lease": some(isLeading),
    "a partition has a log replica": some((replica) => !tableOf(replica).items),
  },
};
