/** `lightcone/protocols/dynamodb` */
export { admitted } from "./admission.ts";
export { dynamodb, standardRules } from "./dynamodb.ts";
export type { Message, Operation, Options, Replica, Rules, Server, Timer } from "./state.ts";
export type { Item, Table } from "./table.ts";
