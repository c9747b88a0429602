/** How much of a value `inspect` describes. */
export const limits = {
  /** Nested objects. */
  depth: 6,
  /** Entries of an object, array, map or set. */
  entries: 100,
  /** Array indices or object keys that are searched for entries. */
  places: 10_000,
  /** Characters of a string inside another value. */
  text: 1_000,
  /** Characters in total. */
  characters: 10_000,
} as const;
