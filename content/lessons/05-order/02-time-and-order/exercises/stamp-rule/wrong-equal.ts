/** The correction got the same stamp as the edit that it corrects, and a tie goes to B. What does Ann need in order to correct Bob? */
function stampOf(seen: number, wallMs: number): number {
  return Math.max(seen, wallMs);
}
