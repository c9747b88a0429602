function commitsEntry(copies: number, servers: number, entryTerm: number, leaderTerm: number): boolean {
  if (copies === servers) return true;
  return entryTerm >= leaderTerm && copies >= Math.floor(servers / 2) + 1;
}
