import { draw, stream } from "@lightcone/simulation";

export type Random = ReturnType<typeof randomOf>;

/** Each purpose has its own sequence, so the timing of messages does not change the faults of a seed. */
export function randomOf(seed: number, purpose: string) {
  const source = stream(seed, purpose);
  let index = 0;
  const fraction = () => draw(source, index++);
  const below = (limit: number) => Math.floor(fraction() * limit);
  const shuffled = <T>(items: readonly T[]): T[] => {
    const rest = [...items];
    return items.flatMap(() => rest.splice(below(rest.length), 1));
  };
  return { fraction, below, shuffled, chance: (probability: number) => fraction() < probability };
}
