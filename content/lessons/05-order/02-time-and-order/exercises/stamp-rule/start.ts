// A replica gives each edit a stamp, and keeps the edit with the
// largest one. If two stamps are equal, B's edit wins.
// seen: the largest stamp that this replica has made or received,
//   or 0 before the first edit
// wallMs: the time on this replica's clock
// The replicas share no memory, so use no global variable.
function stampOf(seen: number, wallMs: number): number {
  return wallMs;
}
