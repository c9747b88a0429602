/**
 * Checks and draws a Raft of your own design. You write one function that reports a server's `RaftFacts`.
 * `raftInvariants` tests Raft's rules on them after every step, and `raftView` shows them in pictures.
 */
export { type RaftEntry, type RaftFacts, type RaftServer, readRaftFacts } from "./facts.ts";
export { raftInvariants } from "./invariants.ts";
export { raftView } from "./view.ts";
