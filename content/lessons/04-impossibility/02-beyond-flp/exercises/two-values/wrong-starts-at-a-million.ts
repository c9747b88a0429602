/** The nodes may propose any numbers. Is your decision always one of those that the node has heard? */
function settle(heard: readonly number[]): number | null {
  if (heard.length < 2) return null;
  let smallest = 1_000_000;
  for (const value of heard) smallest = Math.min(smallest, value);
  return smallest;
}
