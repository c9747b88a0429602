/** A request can arrive after a later election has begun. `votedFor` says nothing about such an old term. */
function grantsVote(
  candidate: string,
  candidateTerm: number,
  ownTerm: number,
  votedFor: string | null,
): boolean {
  return candidateTerm > ownTerm || votedFor === null;
}
