/**
 * A `choiceSeed` that ends in .5 loads the dice of services: it puts four consecutive draws of the run at the ends of their range.
 * More would refute code that rightly relies on many draws being spread out, such as the jitter of a crowd.
 */

/** The end of its range at which a draw lies. */
export type End = "low" | "high";

const DRAWS_PER_GROUP = 4;

/** The draws of a group take these ends in turn. */
const PATTERNS: readonly (readonly End[])[] = [["low"], ["high"], ["low", "high"], ["high", "low"]];

export const isLoadedSeed = (choiceSeed: number): boolean =>
  choiceSeed > 0 && Number.isSafeInteger(choiceSeed - 0.5) && !Number.isInteger(choiceSeed);

const seedFor = (group: number, pattern: number): number => group * PATTERNS.length + pattern + 0.5;

const groupOf = (choiceSeed: number): number => Math.floor(choiceSeed / PATTERNS.length);

/** Null if this draw of the run, counted from 0, is an ordinary one. */
export function endOfDraw(choiceSeed: number, draw: number): End | null {
  if (!isLoadedSeed(choiceSeed)) return null;
  if (Math.floor(draw / DRAWS_PER_GROUP) !== groupOf(choiceSeed)) return null;
  const ends = PATTERNS[Math.floor(choiceSeed) % PATTERNS.length]!;
  return ends[draw % ends.length]!;
}

/** Whether a run with this many draws has come to a loaded one. */
export const hasLoadedDraw = (choiceSeed: number, draws: number): boolean =>
  isLoadedSeed(choiceSeed) && draws > groupOf(choiceSeed) * DRAWS_PER_GROUP;

/** The seeds that are worth trying in a run with this many draws. They load its first two groups and its last one. */
export function loadedSeeds(draws: number): number[] {
  if (draws === 0) return [];
  const last = Math.floor((draws - 1) / DRAWS_PER_GROUP);
  const groups = new Set([0, Math.min(1, last), last]);
  const alike = [...groups].flatMap((group) => [seedFor(group, 0), seedFor(group, 1)]);
  if (draws === 1) return alike;
  return [...alike, seedFor(0, 2), seedFor(0, 3)];
}
