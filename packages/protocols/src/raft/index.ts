/** `lightcone/protocols/raft` */
export * from "./configuration.ts";
export * from "./log.ts";
export { type Administration, hasSettled } from "./membership.ts";
export { type Message, type Timer } from "./messages.ts";
export { type Graph, howardAndAbraham, leaderChanges } from "./missing-links.ts";
export { type BrokenRaft, mutants } from "./mutants.ts";
export * from "./properties.ts";
export { raft, standardRules, standard } from "./raft.ts";
export { register, type RegisterOperation } from "./register.ts";
export { type Scene, stage, type Term } from "./scene.ts";
export { type Durable, type Machine, type Options, type Rules, type State } from "./state.ts";
export { withLeader } from "./with-leader.ts";
