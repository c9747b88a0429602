/** @like wrong-equal */
function stampOf(seen: number, wallMs: number): number {
  return wallMs < seen ? seen + 1 : wallMs;
}
