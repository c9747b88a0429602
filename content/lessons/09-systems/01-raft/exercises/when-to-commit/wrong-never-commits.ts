/** A leader must not wait for more than a majority, since the other servers may be down. Which entries are safe with a bare majority? */
function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  return false;
}
