// A candidate, such as "A", asks for a vote in candidateTerm.
// ownTerm is the highest term that this server has seen before.
// votedFor is who got its vote in ownTerm, or null if nobody did.
// Raft itself updates both, and checks the candidate's log.
function grantsVote(
  candidate: string,
  candidateTerm: number,
  ownTerm: number,
  votedFor: string | null,
): boolean {
  if (candidateTerm !== ownTerm) return candidateTerm > ownTerm;
  return votedFor === null || votedFor === candidate;
}
