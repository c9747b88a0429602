/** The revenue of a selfish miner, by the formulas of Eyal and Sirer, "Majority is not enough", FC 2014, §4. */
import { requireRanges, share } from "@lightcone/simulation/parts";

/** With more than half of the hash power, the miner finds every block of the chain, and the formula does not hold. */
const upToHalf = {
  holds: (value: number) => value >= 0 && value <= 0.5,
  advice: "give a share from 0 to 0.5, as a greater one owns the whole chain",
};

/** The miner's share of the blocks in the chain, given its share α of the hash power. */
export function selfishRevenue(alpha: number, gamma: number): number {
  requireRanges("selfishRevenue", { alpha: [alpha, upToHalf], gamma: [gamma, share] });
  const a = alpha;
  const b = 1 - alpha;
  return (a * b * b * (4 * a + gamma * (1 - 2 * a)) - a * a * a) / (1 - a * (1 + (2 - a) * a));
}

/** The share of the hash power above which selfish mining earns more than that share. */
export function selfishThreshold(gamma: number): number {
  requireRanges("selfishThreshold", { gamma: [gamma, share] });
  return (1 - gamma) / (3 - 2 * gamma);
}
