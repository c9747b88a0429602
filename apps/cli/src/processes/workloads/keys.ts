import type { Random } from "../random.ts";
import type { Settings } from "../settings.ts";

/** A few keys at a time, so that operations conflict. A new key replaces a full one, which keeps the check fast. */
export function keyPool({ keyCount, maxWritesPerKey }: Settings, random: Random) {
  const active = Array.from({ length: keyCount }, (_, key) => ({ key, writes: 0 }));
  let count = keyCount;
  return {
    /** Sometimes returns a replaced key, to find out whether old data survives. */
    forRead: (): number => (random.chance(0.1) ? random.below(count) : active[random.below(keyCount)]!.key),
    /** A key, and a value that has not been written to it yet. */
    forWrite(): [key: number, value: number] {
      const index = random.below(keyCount);
      if (active[index]!.writes === maxWritesPerKey) active[index] = { key: count++, writes: 0 };
      return [active[index]!.key, ++active[index]!.writes];
    },
    /** Up to five keys from the whole run, for the final reads. */
    sample: (): number[] => [...new Set([0, 1, 2, 3, 4].map((i) => Math.floor((i * (count - 1)) / 4)))],
  };
}
