/** `lightcone/protocols/dynamo` */
export { dynamo, standardRules } from "./dynamo.ts";
export { type Errand, merge, shoppers } from "./shoppers.ts";
export type { Message, Operation, Options, Rules, State, Timer } from "./state.ts";
export type { Version } from "./versions.ts";
