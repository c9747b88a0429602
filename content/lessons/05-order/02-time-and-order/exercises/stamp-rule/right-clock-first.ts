function stampOf(seen: number, wallMs: number): number {
  if (seen === 0) return wallMs;
  return seen + 1000;
}
