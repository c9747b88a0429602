/** Random choices that depend only on a seed, so that a workload can be repeated. */
import { draw, stream } from "@lightcone/simulation";

/** Returns a function that draws whole numbers from 0 to `count - 1`. Equal arguments give equal draws. */
export function dice(seed: number, name: string): (count: number) => number {
  const chance = stream(seed, name);
  let index = 0;
  return (count) => Math.floor(draw(chance, index++) * count);
}
