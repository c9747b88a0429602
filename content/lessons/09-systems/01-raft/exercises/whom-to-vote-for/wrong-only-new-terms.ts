/** A server can be in a term without having voted in it. Which argument tells you so? */
function grantsVote(
  candidate: string,
  candidateTerm: number,
  ownTerm: number,
  votedFor: string | null,
): boolean {
  return candidateTerm > ownTerm;
}
