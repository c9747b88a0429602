/** `lightcone/protocols/dynamodb` */
export { admitted, type Capacity, refilled, unitsOf } from "./admission.ts";
export { dynamodb, standardRules, standard } from "./dynamodb.ts";
export { isLeading } from "./lease.ts";
export { type BrokenDynamoDB, mutants } from "./mutants.ts";
export { type Partition } from "./partitions.ts";
export * from "./properties.ts";
export { type Scene, stage } from "./scene.ts";
export { ofKey, specification } from "./specification.ts";
export type { Message, Operation, Options, Replica, Rules, Server, Timer } from "./state.ts";
export type { Item, Table, Write } from "./table.ts";
