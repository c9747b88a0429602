/** `lightcone/protocols/zab` */
export {
  between,
  compacted,
  type Difference,
  differenceTo,
  type History,
  lastOf,
  synchronized,
  type Transaction,
} from "./history.ts";
export * from "./properties.ts";
export type {
  Application,
  Asked,
  Durable,
  Message,
  Options,
  Phase,
  Role,
  Rules,
  State,
  Step,
  Timer,
  Vote,
} from "./state.ts";
export { type BrokenZab, mutants } from "./mutants.ts";
export { oneAfterTheOther, type Scene, stage, told } from "./scene.ts";
export { sequence, standard, zab, standardRules } from "./zab.ts";
export { first, isAfter, isSame, type Zxid } from "./zxid.ts";
