/** `lightcone/protocols/etcd` */
export { etcd, type EtcdOptions, standardRules, standard } from "./etcd.ts";
export { leaseLasted, missedNothing } from "./clients-saw.ts";
export { type LeaseClock } from "./leases.ts";
export { apply, machine } from "./machine.ts";
export { mutants } from "./mutants.ts";
export type * from "./operations.ts";
export * from "./properties.ts";
export { type Rules, type Server } from "./server.ts";
export { specification } from "./specification.ts";
export { emptyStore, find, type Store } from "./store.ts";
export { watchers } from "./watcher.ts";
