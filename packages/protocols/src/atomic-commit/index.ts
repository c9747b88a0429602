/** Two-phase commit and Paxos Commit: all parts of a transaction commit, or none does. */
export type { Acceptor } from "./acceptor.ts";
export { paxosCommit, type PaxosCommitOptions } from "./paxos-commit.ts";
export type { Coordinator, Manager, Outcome, Vote } from "./state.ts";
export { coordinatorCrashes } from "./scenarios.ts";
export { twoPhaseCommit, type TwoPhaseOptions } from "./two-phase-commit.ts";
