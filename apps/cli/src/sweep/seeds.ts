/** The first seed, and the number of seeds. */
export type Seeds = { readonly from: number; readonly count: number };

/** A part of a sweep. The numbers start at 1. */
export type Part = { readonly number: number; readonly total: number };

/** The seeds of a part. Each seed belongs to exactly one part, and the sizes of the parts differ by at most one. */
export function seedsOfPart({ from, count }: Seeds, { number, total }: Part): Seeds {
  // The product may be too large for a floating-point number to be exact.
  const endOf = (parts: number) => Number((BigInt(count) * BigInt(parts)) / BigInt(total));
  return { from: from + endOf(number - 1), count: endOf(number) - endOf(number - 1) };
}

export function describeSeeds({ from, count }: Seeds): string {
  if (count === 0) return "no seeds";
  return count === 1 ? `seed ${from}` : `seeds ${from} to ${from + count - 1}`;
}
