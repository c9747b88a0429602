/** Two candidates can ask in the same term. What does the server know when the second request arrives? */
function grantsVote(
  candidate: string,
  candidateTerm: number,
  ownTerm: number,
  votedFor: string | null,
): boolean {
  return candidateTerm >= ownTerm;
}
