/** `lightcone/protocols/dynamo` */
export { dynamo, standardRules, standard } from "./dynamo.ts";
export { type BrokenDynamo, mutants } from "./mutants.ts";
export * from "./properties.ts";
export { type Scene, stage } from "./scene.ts";
export { type Errand, merge, shoppers } from "./shoppers.ts";
export type {
  Found,
  Key,
  Members,
  Message,
  Objects,
  Operation,
  Options,
  Pending,
  Rules,
  State,
  Timer,
} from "./state.ts";
export { covers, noPast, type Past, pastOf, reconcile, truncated, type Version } from "./versions.ts";
