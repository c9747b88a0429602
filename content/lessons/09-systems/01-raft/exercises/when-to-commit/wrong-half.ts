/** @like wrong-two-copies */
function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  return copies >= servers / 2 && entryTerm === leaderTerm;
}
