/**
 * Among four nodes, two candidates lead. Which votes has each of them counted? How many votes guarantee that two
 * winners always **share a voter**, for any number of nodes?
 */
import type { NodeId } from "lightcone/simulation";

const grants = (votedFor: NodeId | null, candidate: NodeId): boolean => votedFor === null;
const wins = (votes: readonly NodeId[], cluster: readonly NodeId[]): boolean => votes.length >= 2;
