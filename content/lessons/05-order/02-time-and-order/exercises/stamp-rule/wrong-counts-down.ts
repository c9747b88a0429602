/** An empty entry has the stamp 0, so a replica ignores every edit with a stamp below that. */
function stampOf(seen: number, wallMs: number): number {
  return seen - 1;
}
