/**
 * Among two nodes, both lead. Each has only its own vote. How many votes guarantee that two winners always **share a
 * voter**?
 */
import type { NodeId } from "lightcone/simulation";

const grants = (votedFor: NodeId | null, candidate: NodeId): boolean => votedFor === null;
const wins = (votes: readonly NodeId[], cluster: readonly NodeId[]): boolean =>
  votes.length >= cluster.length / 2;
