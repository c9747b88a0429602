/** Two quorums must share more than f replicas. With five replicas and one liar, how many do two of yours share? */
import type { Proposal, Vote } from "lightcone/protocols/pbft";

const careful = {
  quorum(replicas: number, f: number) {
    return Math.ceil((replicas + f) / 2);
  },
  accepts(proposal: Proposal, known: Proposal | null) {
    return known === null;
  },
  matches(vote: Vote, proposal: Proposal) {
    return vote.value.digest === proposal.vote.value.digest;
  },
};
