/** @like wrong-margin */
function stampOf(seen: number, wallMs: number): number {
  return Math.min(seen + 1, wallMs);
}
