/** Aims generated cases at the numbers in the answer's code. Chance rarely hits the size or the time at which such code changes its behavior. */
import type { Meter } from "@lightcone/simulation";

const MOST_AIMS = 12;

/** Ordinary cases cover smaller numbers. */
const LEAST_AIM = 3;

/** The largest numbers first. There are none outside the test of an answer. */
export function listAims(meter: Meter | undefined): number[] {
  const numbers = meter?.describeAnswer?.().numbers ?? [];
  const aims = new Set(numbers.map(Math.floor).filter((aim) => aim >= LEAST_AIM));
  return [...aims].sort((a, b) => b - a).slice(0, MOST_AIMS);
}

/** The integers within the bounds that lie on both sides of the aim. Code that keeps `aim` items may fail only after twice as many. */
export const listNeighbors = (aim: number, least: number, most: number): number[] =>
  [aim - 1, aim, aim + 1, aim + 2, 2 * aim + 2].filter((value) => least <= value && value <= most);
