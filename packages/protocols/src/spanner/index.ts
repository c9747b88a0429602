/** `lightcone/protocols/spanner` */
export { trueTime, externalConsistency } from "./properties.ts";
export { type Clients, type Operation, transactions } from "./client.ts";
export { spanner } from "./spanner.ts";
export { type Rules, standardRules } from "./rules.ts";
export type { Message, Options, State } from "./state.ts";
