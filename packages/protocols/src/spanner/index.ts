/** `lightcone/protocols/spanner` */
export * from "./properties.ts";
export { type Clients, type Operation, type Result, transactions } from "./client.ts";
export { asSeen, database, exactReads, sawExactly, strictSerializability } from "./client-history.ts";
export { isLeading } from "./group.ts";
export { spanner } from "./spanner.ts";
export { type BrokenSpanner, mutants } from "./mutants.ts";
export { type Rules, standardRules } from "./rules.ts";
export type { Message, Options, State } from "./state.ts";
