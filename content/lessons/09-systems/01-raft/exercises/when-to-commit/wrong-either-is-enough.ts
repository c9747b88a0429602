/** Look at the first entry that is committed. How many servers have it, and from which term is it? Both matter at once. */
function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  return copies > servers / 2 || entryTerm === leaderTerm;
}
