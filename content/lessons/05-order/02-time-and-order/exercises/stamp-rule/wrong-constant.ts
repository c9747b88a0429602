/** @like wrong-equal */
function stampOf(seen: number, wallMs: number): number {
  return 0;
}
