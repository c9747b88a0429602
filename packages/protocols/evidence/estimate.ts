/** Estimates from random trials, for claims. */
import type { Estimate } from "../src/shared/estimate.ts";

/** The share of trials that succeeded. */
export const shareOf = (hits: number, trials: number): Estimate => {
  const value = hits / trials;
  return { value, standardError: Math.sqrt((value * (1 - value)) / trials) };
};
