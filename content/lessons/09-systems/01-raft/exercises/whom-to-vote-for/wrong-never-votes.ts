/** A server that refuses too much leaves the cluster without a leader. Which votes has it given in a term that it hears of for the first time? */
function grantsVote(
  candidate: string,
  candidateTerm: number,
  ownTerm: number,
  votedFor: string | null,
): boolean {
  return false;
}
