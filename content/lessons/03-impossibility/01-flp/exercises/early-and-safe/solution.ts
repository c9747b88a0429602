import type { Bit } from "lightcone/checkers/impossibility";

/** Two equal votes are a majority of three, whatever the third vote is. */
const decide = (heard: readonly Bit[]): Bit | null => {
  const ones = heard.filter((bit) => bit === 1).length;
  return ones >= 2 ? 1 : heard.length - ones >= 2 ? 0 : null;
};
