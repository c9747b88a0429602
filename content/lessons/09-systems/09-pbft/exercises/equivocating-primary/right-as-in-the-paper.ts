import type { Proposal, Vote } from "lightcone/protocols/pbft";

const careful = {
  quorum(replicas: number, f: number) {
    return 2 * f + 1;
  },
  accepts(proposal: Proposal, known: Proposal | null) {
    return known === null;
  },
  matches(vote: Vote, proposal: Proposal) {
    return vote.value.digest === proposal.vote.value.digest;
  },
};
