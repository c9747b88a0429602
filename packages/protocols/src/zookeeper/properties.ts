/** The properties of ZooKeeper's servers, in addition to those of Zab. */
import type { NodeView } from "@lightcone/simulation";
import { cached } from "../shared/cached.ts";
import { properties as zabsProperties } from "../zab/properties.ts";
import { isSame } from "../zab/zxid.ts";
import { type Server, treeIn } from "./server.ts";
import { parentOf, type Tree } from "./tree.ts";

const oneTree = "servers that have delivered the same have the same tree";
const ephemeralsEnd = "no ephemeral znode outlives its session";
const noOrphans = "every znode has a parent";

const isEqual = (a: unknown, b: unknown): boolean => a === b || JSON.stringify(a) === JSON.stringify(b);

/** Checks a server's tree whenever it changes. */
const eachTree = (holds: (tree: Tree) => boolean) => (before: Server, _: unknown, after: Server) =>
  before.application === after.application || holds(treeIn(after));

type Znodes = Tree["znodes"];

function compareZnodes(a: Znodes, b: Znodes): boolean {
  for (const path in a) if (!isEqual(a[path], b[path])) return false;
  return true;
}
const areSameZnodes = cached(compareZnodes);

const isSameTree = (a: Tree, b: Tree): boolean => areSameZnodes(a.znodes, b.znodes);

export const properties = {
  ...zabsProperties,
  always: {
    [oneTree]: (nodes: readonly NodeView<Server>[]) =>
      nodes.every(
        ({ state }, i) =>
          i === 0 ||
          !isSame(state.delivered, nodes[i - 1]!.state.delivered) ||
          isSameTree(treeIn(state), treeIn(nodes[i - 1]!.state)),
      ),
  },
  onStep: {
    ...zabsProperties.onStep,
    [ephemeralsEnd]: eachTree(({ znodes, sessions }) =>
      Object.values(znodes).every(({ owner }) => owner === null || owner in sessions),
    ),
    [noOrphans]: eachTree(({ znodes }) => Object.keys(znodes).every((path) => parentOf(path) in znodes)),
  },
};
