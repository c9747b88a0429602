/**
 * Two of three nodes lead. Look at the votes that each of them has counted. Do they share a voter, and if so, why did
 * it vote twice?
 */
import type { NodeId } from "lightcone/simulation";

const grants = (votedFor: NodeId | null, candidate: NodeId): boolean => votedFor === null;
const wins = (votes: readonly NodeId[], cluster: readonly NodeId[]): boolean => votes.length >= 1;
