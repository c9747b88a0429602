/** `lightcone/protocols/zookeeper` */
export { type Program, sessions, type SessionOptions } from "./client.ts";
export { asOne } from "./client-history.ts";
export { lockAndCounter, locking, theHolder, type WaitFor } from "./lock.ts";
export type { Operation } from "./operations.ts";
export { script } from "./script.ts";
export { type Message, type Rules, type Server, treeIn } from "./server.ts";
export { type Tree, treeOf } from "./tree.ts";
export { type Options, zookeeper, standardRules } from "./zookeeper.ts";
