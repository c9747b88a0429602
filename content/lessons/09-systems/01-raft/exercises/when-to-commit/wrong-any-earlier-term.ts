/** Was the lost entry from the term of the leader that committed it? A copy keeps its old term, and that is what voters compare. */
function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  return copies > servers / 2 && entryTerm <= leaderTerm;
}
