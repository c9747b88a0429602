/** ZooKeeper as a single tree without replication: the specification for the linearizability checker. */
import { first } from "../../src/zab/zxid.ts";
import { execute } from "../../src/zookeeper/execute.ts";
import { isRead, type Operation } from "../../src/zookeeper/operations.ts";
import { apply, read, type Tree, treeOf } from "../../src/zookeeper/tree.ts";

/** It does not cover ephemeral znodes, which belong to one client and are deleted without a request. */
export const specification = (znodes: Parameters<typeof treeOf>[0] = {}) => ({
  initial: { ...treeOf(znodes), sessions: { all: { timeoutMs: 0, connection: 0 } } } as Tree,
  step(tree: Tree, operation: Operation) {
    if (isRead(operation)) return { state: tree, result: read(tree, operation) };
    const change = execute(tree, { session: "all", connection: 0, operation }, first);
    return { state: apply(tree, change), result: change.answer };
  },
});
