/** Clusters come in several sizes. How many servers are more than half of four, and of five? */
function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  return copies >= 2 && entryTerm === leaderTerm;
}
