/** `lightcone/protocols/cassandra` */
export { scripted } from "@lightcone/simulation";
export { adders, type Adding, addsIn, type Way, ways } from "./adders.ts";
export { cassandra, standardRules } from "./cassandra.ts";
export { type Cell, lastWritten, type Row } from "./cells.ts";
export type { Operation } from "./operations.ts";
export type { Level, Topology } from "./placement.ts";
export type { Message, Options, Rules, State, Timer } from "./state.ts";
