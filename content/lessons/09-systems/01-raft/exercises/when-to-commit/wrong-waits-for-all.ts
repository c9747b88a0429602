/** @like wrong-never-commits */
function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  return copies === servers;
}
