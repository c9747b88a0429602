/** @like wrong-never-votes */
function grantsVote(
  candidate: string,
  candidateTerm: number,
  ownTerm: number,
  votedFor: string | null,
): boolean {
  return votedFor === null && candidateTerm >= ownTerm;
}
