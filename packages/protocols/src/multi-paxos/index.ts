/** `lightcone/protocols/multi-paxos` */
export { type Configuration, type Configure } from "./configuration.ts";
export { isUnderWay, toFinish } from "./leader.ts";
export { standardRules, multiPaxos, standard } from "./multi-paxos.ts";
export { type BrokenMultiPaxos, mutants, mutantsOfLongRuns } from "./mutants.ts";
export * from "./properties.ts";
export { type Scene, stage } from "./scene.ts";
export type {
  Accepted,
  Command,
  Durable,
  Message,
  Options,
  Promised,
  Proposal,
  Replica,
  Role,
  Rules,
  Slot,
  State,
  Timer,
} from "./state.ts";
