/** Two different numbers can be very close, or differ only in their sign. Do all nodes still prefer the same one? */
function settle(heard: readonly number[]): number | null {
  if (heard.length < 2) return null;
  return heard.toSorted((a, b) => Math.round(a) - Math.round(b))[0]!;
}
