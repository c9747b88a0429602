function stampOf(seen: number, wallMs: number): number {
  return Math.max(seen + 1, wallMs);
}
