/** `lightcone/protocols/zookeeper` */
export { type Heard, type Program, sessions, type SessionOptions, type Wish } from "./client.ts";
export * from "./client-history.ts";
export { lockAndCounter, locking, theHolder, theOneBefore, type WaitFor } from "./lock.ts";
export { mutants } from "./mutants.ts";
export type * from "./operations.ts";
export { detailOf } from "./operations.ts";
export * from "./properties.ts";
export { script } from "./script.ts";
export { type Message, type Rules, type Server, treeIn } from "./server.ts";
export { specification } from "./specification.ts";
export { type Tree, treeOf, type Znode } from "./tree.ts";
export { type Options, zookeeper, standardRules } from "./zookeeper.ts";
