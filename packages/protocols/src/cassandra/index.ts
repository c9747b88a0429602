/** `lightcone/protocols/cassandra` */
export { scripted } from "@lightcone/simulation";
export { adders, type Adding, addsIn, type Way, ways } from "./adders.ts";
export { cassandra, standardRules, standard } from "./cassandra.ts";
export { type Cell, compacted, lastWritten, reconcile, type Row } from "./cells.ts";
export { type BrokenCassandra, mutants, twoClaims } from "./mutants.ts";
export type { Operation } from "./operations.ts";
export { type Level, replicasOf, type Topology } from "./placement.ts";
export * from "./properties.ts";
export { type Scene, stage } from "./scene.ts";
export type { Message, Options, Rules, State, Timer } from "./state.ts";
