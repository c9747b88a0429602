/** `lightcone/protocols/raft` */
export { type Configuration, configurationOf } from "./configuration.ts";
export {
  type Command,
  type Entry,
  type Place,
  type Log,
  emptyLog,
  entryAt,
  lastOf,
  termAt,
  append,
  truncate,
} from "./log.ts";
export { hasSettled } from "./membership.ts";
export type { Message, Timer } from "./messages.ts";
export { type Graph, howardAndAbraham, leaderChanges } from "./missing-links.ts";
export { type BrokenRaft, mutants } from "./mutants.ts";
export { stateMachineSafety, linearizable } from "./properties.ts";
export { raft, standardRules } from "./raft.ts";
export { register } from "./register.ts";
export { type Scene, stage } from "./scene.ts";
export type { Durable, Machine, Options, Rules, State } from "./state.ts";
export { withLeader } from "./with-leader.ts";
