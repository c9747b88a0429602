/** The sequential specification of etcd: the linearizability checker compares clients' histories with it. */
import { apply } from "../../src/etcd/machine.ts";
import type { Operation } from "../../src/etcd/operations.ts";
import { emptyStore, type Store } from "../../src/etcd/store.ts";

/**
 * The store itself, and the stores after some of its leases have expired, in any order: no request marks that moment.
 */
const withLeasesEnded = (store: Store): readonly Store[] => [
  store,
  ...Object.keys(store.leases).flatMap((lease) =>
    withLeasesEnded(apply(store, { f: "revoke", lease: Number(lease) })[0]),
  ),
];

export const specification = {
  initial: emptyStore,
  step: (store: Store, operation: Operation) =>
    withLeasesEnded(store).map((now) => {
      const [state, result] = apply(now, operation);
      return { state, result };
    }),
};
