/** `lightcone/protocols/etcd` */
export { etcd, type EtcdOptions, standardRules } from "./etcd.ts";
export type { LeaseClock } from "./leases.ts";
export type { KeyValue, Operation } from "./operations.ts";
export type { Rules, Server } from "./server.ts";
export { emptyStore, find, type Store } from "./store.ts";
