/** A fast model of Raft's elections: how long they take, and how often a vote is split. */
export { type Chance, chance, type Cluster, elect, type Election } from "./elect.ts";
export { meanElectionTime, splitVoteChance } from "./split-votes.ts";
