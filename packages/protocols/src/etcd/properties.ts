/** Properties of etcd's stores, in addition to all properties of Raft. */
import { ofEachNode } from "../each-node.ts";
import { ofEachPair } from "../each-pair.ts";
import { properties as raftsProperties } from "../raft/index.ts";
import type { KeyValue } from "./operations.ts";
import { type Server, storeOf } from "./server.ts";
import { find, type Store } from "./store.ts";

export const oneHistory = "a revision is the same change on every server";
export const inOrder =
  "each change of a store has a later revision than the ones before, and none later than the store's";
export const leasesTakeTheirKeys = "no key outlives its lease";
/** These three are not properties of servers, but of the clients' history. */
export const linearizable =
  "transactions and reads take effect one after the other, between question and answer";
export const watchesMissNothing = "a watch is told every change, in order and once";
export const leasesLast = "a lease that was kept alive lasts for its time";

const isSame = (a: KeyValue, b: KeyValue): boolean =>
  a.key === b.key && a.modRevision === b.modRevision && a.version === b.version && a.lease === b.lease;

/** Whether two stores have the same changes at the revisions that both have reached and neither has compacted. */
function agree(a: Store, b: Store): boolean {
  if (a === b) return true;
  const [from, to] = [Math.max(a.compacted, b.compacted), Math.min(a.revision, b.revision)];
  const common = ({ changes }: Store) =>
    changes.filter(({ modRevision }) => modRevision >= from && modRevision <= to);
  const others = common(b);
  const own = common(a);
  return own.length === others.length && own.every((change, i) => isSame(change, others[i]!));
}

const each = (holds: (store: Store) => boolean) =>
  ofEachNode<Server>(storeOf, (server) => holds(storeOf(server)));

export const properties = {
  ...raftsProperties,
  always: {
    ...raftsProperties.always,
    [oneHistory]: ofEachPair(storeOf, agree),
    [inOrder]: each(({ changes, revision }) =>
      changes.every(({ modRevision }, i) => modRevision <= (changes[i + 1]?.modRevision ?? revision)),
    ),
    [leasesTakeTheirKeys]: each((store) =>
      store.changes.every(
        (change) =>
          change.lease === null || change.lease in store.leases || find(store, change.key) !== change,
      ),
    ),
  },
};
