// The leader of leaderTerm has an entry from entryTerm.
// Of all `servers`, `copies` have it, counting the leader.
// If the leader commits it, all earlier entries are committed too.
function commitsEntry(
  copies: number,
  servers: number,
  entryTerm: number,
  leaderTerm: number,
): boolean {
  return copies > servers / 2 && entryTerm === leaderTerm;
}
