/**
 * The tree of znodes, and the changes made by transactions. A change has the new state of each affected znode instead of the
 * operation. So it is idempotent, but changes must be applied in order.
 */
import type { Value } from "@lightcone/simulation";
import type { Zxid } from "../zab/index.ts";
import { first } from "../zab/zxid.ts";
import type { Answer, Read } from "./operations.ts";

export type Znode = {
  readonly data: Value;
  readonly version: number; //             how often its data was set
  readonly owner: string | null; //        the session of an ephemeral znode; null for others
  readonly czxid: Zxid; //                 the transaction that created it
  readonly mzxid: Zxid; //                 the last transaction that set its data
  readonly pzxid: Zxid; //                 the last transaction that created or deleted one of its children
  readonly numbered: number; //            children created so far, which is the next sequence number
};

export type Session = {
  readonly timeoutMs: number;
  readonly connection: number; //          the latest connection with a write
};

export type Tree = {
  readonly znodes: Readonly<Record<string, Znode>>; // by path
  readonly sessions: Readonly<Record<string, Session>>;
};

/** The new states of znodes and sessions; null for deleted ones. */
export type Change = {
  readonly znodes: Readonly<Record<string, Znode | null>>;
  readonly sessions: Readonly<Record<string, Session | null>>;
  readonly answer: Answer;
};

export const newZnode = (data: Value, owner: string | null, zxid: Zxid): Znode => ({
  data,
  version: 0,
  owner,
  czxid: zxid,
  mzxid: zxid,
  pzxid: zxid,
  numbered: 0,
});

/** An initial tree with these paths and their data. */
export const treeOf = (data: Readonly<Record<string, Value>>): Tree => ({
  znodes: Object.fromEntries(
    Object.entries({ "/": null, ...data }).map(([path, value]) => [path, newZnode(value, null, first)]),
  ),
  sessions: {},
});

const merged = <Item>(
  items: Readonly<Record<string, Item>>,
  changed: Readonly<Record<string, Item | null>>,
): Readonly<Record<string, Item>> => {
  const next: Record<string, Item> = { ...items };
  for (const [key, item] of Object.entries(changed)) {
    if (item === null) delete next[key];
    else next[key] = item;
  }
  return next;
};

export const apply = (tree: Tree, { znodes, sessions }: Change): Tree => ({
  znodes: Object.keys(znodes).length > 0 ? merged(tree.znodes, znodes) : tree.znodes,
  sessions: Object.keys(sessions).length > 0 ? merged(tree.sessions, sessions) : tree.sessions,
});

export const parentOf = (path: string): string => path.slice(0, path.lastIndexOf("/")) || "/";

export const childrenOf = ({ znodes }: Pick<Tree, "znodes">, path: string): readonly string[] =>
  Object.keys(znodes)
    .filter((other) => other !== "/" && parentOf(other) === path)
    .sort();

/** The result of a read by the client of this session. */
export function read(tree: Tree, { f, path }: Read, session: string | null = null): Answer {
  if (f === "ephemerals") {
    const isOwn = (name: string) => name.startsWith(path) && tree.znodes[name]!.owner === session;
    return { paths: session === null ? [] : Object.keys(tree.znodes).filter(isOwn).sort() };
  }
  const znode = tree.znodes[path];
  if (f === "exists") return { exists: znode !== undefined, version: znode?.version ?? null };
  if (!znode) return { error: "no node" };
  return f === "get"
    ? { data: znode.data, version: znode.version }
    : { children: [...childrenOf(tree, path)] };
}
