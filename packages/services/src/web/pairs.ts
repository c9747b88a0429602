export type PairsInit = Iterable<readonly string[]> | Readonly<Record<string, string>>;

export type Pair = [name: string, value: string];

/** What headers and the parameters of a URL have in common. */
export abstract class Pairs {
  abstract entries(): IterableIterator<[string, string]>;

  [Symbol.iterator](): IterableIterator<[string, string]> {
    return this.entries();
  }

  *keys(): IterableIterator<string> {
    for (const [name] of this.entries()) yield name;
  }

  *values(): IterableIterator<string> {
    for (const [, value] of this.entries()) yield value;
  }

  forEach(visit: (value: string, name: string, pairs: this) => void, self?: unknown): void {
    for (const [name, value] of this.entries()) visit.call(self, value, name, this);
  }
}

/** As in Node, a loop sees its own changes: if it deletes a pair, it skips the next one. */
export function* livePairs(current: () => readonly Pair[]): IterableIterator<Pair> {
  for (let place = 0; place < current().length; place++) yield [...current()[place]!];
}

export function pairsIn(init: PairsInit): Pair[] {
  if (Object(init) !== init)
    throw new TypeError("Give the names and values as an object or a list of pairs.");
  if (!(Symbol.iterator in init)) return Object.entries(init);
  return Array.from(init as Iterable<readonly string[]>, (given) => {
    const pair = typeof given === "object" ? [...given] : [];
    if (pair.length !== 2) throw new TypeError("Each pair needs exactly one name and one value.");
    return pair as Pair;
  });
}

export const byName = ([a]: Pair, [b]: Pair): number => Number(a > b) - Number(a < b);
