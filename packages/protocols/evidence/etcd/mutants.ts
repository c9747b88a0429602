/** etcd with one rule broken in each mutant. `killedBy` is the property that catches it. */
import { standardRules } from "../../src/etcd/etcd.ts";
import { apply } from "../../src/etcd/machine.ts";
import type { Operation } from "../../src/etcd/operations.ts";
import { oneHistory } from "../../src/etcd/properties.ts";
import { type Rules, type Server, storeOf } from "../../src/etcd/server.ts";
import type { Store } from "../../src/etcd/store.ts";
import { changesSince } from "../../src/etcd/watches.ts";
import { leasesLast, linearizable, watchesMissNothing } from "./properties.ts";

type BrokenEtcd = { readonly rules: Rules; readonly killedBy: string };

/** The leases that a server learned of in this step, whether or not it leads. */
const newToServer = (before: Server, after: Server): readonly string[] =>
  Object.keys(storeOf(after).leases).filter((lease) => !(lease in storeOf(before).leases));

/** Evaluates a transaction's comparisons when it is requested, and logs only the chosen branch. */
const decided = (store: Store, operation: Operation): Operation => {
  if (operation.f !== "txn") return operation;
  const [, result] = apply(store, operation);
  return {
    ...operation,
    compare: [],
    then: "succeeded" in result && result["succeeded"] ? operation.then : operation.else,
  };
};

export const mutants: Readonly<Record<string, BrokenEtcd>> = {
  "each server ends leases by its own clock": {
    rules: { ...standardRules, timed: newToServer, endsByLog: false },
    killedBy: oneHistory,
  },
  "a new leader reckons a lease from its grant": {
    rules: { ...standardRules, timed: newToServer },
    killedBy: leasesLast,
  },
  "a transaction compares when it is asked": {
    rules: { ...standardRules, logged: decided },
    killedBy: linearizable,
  },
  "a watch that comes late is told the last change alone": {
    rules: { ...standardRules, watched: (store) => changesSince(store, store.revision) },
    killedBy: watchesMissNothing,
  },
};
