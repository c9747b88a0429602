/** Properties of etcd's stores, in addition to all properties of Raft. */
import type { NodeView } from "@lightcone/simulation";
import { properties as raftsProperties } from "../raft/properties.ts";
import { sharedPrefix } from "../shared/changes.ts";
import { ofEachNode } from "../shared/each-node.ts";
import { ofEachPair } from "../shared/each-pair.ts";
import type { KeyValue } from "./operations.ts";
import { type Server, storeOf } from "./server.ts";
import { find, type Store } from "./store.ts";

export const oneHistory = "a revision is the same change on every server";
const inOrder =
  "each change of a store has a later revision than the ones before, and none later than the store's";
const leasesTakeTheirKeys = "no key outlives its lease";

const isSame = (a: KeyValue, b: KeyValue): boolean =>
  a.key === b.key && a.modRevision === b.modRevision && a.version === b.version && a.lease === b.lease;

/** The number of changes that a store has kept in their places. */
const kept = (earlier: Store | undefined, store: Store): number =>
  earlier ? sharedPrefix(earlier.changes, store.changes) : 0;

const isInOrder = (store: Store, earlier?: Store): boolean =>
  store.changes
    .slice(Math.max(0, kept(earlier, store) - 1))
    .every(({ modRevision }, i, rest) => modRevision <= (rest[i + 1]?.modRevision ?? store.revision));

/** The first revision at which a store may differ from an earlier one. */
function firstNew(earlier: Store | undefined, store: Store): number {
  if (earlier?.compacted !== store.compacted || kept(earlier, store) < earlier.changes.length) return 0;
  return Math.min(earlier.revision + 1, store.changes[earlier.changes.length]?.modRevision ?? Infinity);
}

/** Whether two stores have the same changes at the revisions that both have reached and neither has compacted. */
function agree(a: Store, b: Store, changesOf = ({ changes }: Store) => changes): boolean {
  const from = Math.max(a.compacted, b.compacted);
  const to = Math.min(a.revision, b.revision);
  const common = (store: Store) =>
    changesOf(store).filter(({ modRevision }) => modRevision >= from && modRevision <= to);
  const own = common(a);
  const others = common(b);
  return own.length === others.length && own.every((change, i) => isSame(change, others[i]!));
}

/** Compares only the new revisions of two stores whose changes are in order. */
function stillAgree(a: Store, b: Store, earlierA?: Store, earlierB?: Store): boolean {
  const first = Math.min(firstNew(earlierA, a), firstNew(earlierB, b));
  const newChanges = ({ changes }: Store) =>
    changes.slice(changes.findLastIndex(({ modRevision }) => modRevision < first) + 1);
  return first > Math.min(a.revision, b.revision) || agree(a, b, newChanges);
}

function hasNoExpiredKey(store: Store, earlier?: Store): boolean {
  const hasOnlyGrown = earlier?.leases === store.leases && kept(earlier, store) === earlier.changes.length;
  return store.changes
    .slice(hasOnlyGrown ? earlier.changes.length : 0)
    .every(
      (change) => change.lease === null || change.lease in store.leases || find(store, change.key) !== change,
    );
}

const each = (holds: (store: Store, earlier?: Store) => boolean) =>
  ofEachNode<Server>(storeOf, (server, earlier) => holds(storeOf(server), earlier && storeOf(earlier)));

const allInOrder = each(isInOrder);
const allStillAgree = ofEachPair(storeOf, stillAgree);
const allAgree = ofEachPair(storeOf, (a, b) => agree(a, b));

export const properties = {
  ...raftsProperties,
  always: {
    ...raftsProperties.always,
    [oneHistory]: (nodes: readonly NodeView<Server>[]) =>
      allInOrder(nodes) ? allStillAgree(nodes) : allAgree(nodes),
    [inOrder]: allInOrder,
    [leasesTakeTheirKeys]: each(hasNoExpiredKey),
  },
};
