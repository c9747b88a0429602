function grantsVote(
  candidate: string,
  candidateTerm: number,
  ownTerm: number,
  votedFor: string | null,
): boolean {
  return candidateTerm > ownTerm || (candidateTerm === ownTerm && !votedFor);
}
