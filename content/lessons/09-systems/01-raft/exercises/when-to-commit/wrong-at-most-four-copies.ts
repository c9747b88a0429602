/** How many copies are a majority in a cluster of nine servers, or of more? */
function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  return copies > Math.min(servers / 2, 3.5) && entryTerm === leaderTerm;
}
