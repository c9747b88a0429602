/**
 * The hash of a code. Two 32-bit lanes mix its integers in different ways (multiplication and rotation, as in Appleby's
 * MurmurHash3). Zeros fill up a code of fewer than four. Finishing is reversible, so equal lanes mean equal identities.
 */
import { Mistake } from "@lightcone/simulation";

/** The lanes at the start. The low one is combined with the code's length. */
export const firstLow = 0x2545f491;
export const firstHigh = 0x6c078965;

/** An element of a code. Throws a `Mistake` if it is not a 32-bit integer. */
export const integer = (word: number, place: number): number =>
  (word | 0) === word ? word : refuse(word, place);

function refuse(word: unknown, place: number): never {
  throw new Mistake(
    `encode returned ${String(word)} at place ${place}: a code consists of integers from -2^31 to 2^31 - 1.`,
  );
}

export const mixedLow = (lane: number, word: number): number => {
  const mixed = Math.imul(lane ^ Math.imul(word, 0xcc9e2d51), 0x1b873593);
  return (mixed << 13) | (mixed >>> 19);
};

export const mixedHigh = (lane: number, word: number): number => {
  const mixed = Math.imul(lane ^ Math.imul(word, 0x85ebca6b), 0xc2b2ae35);
  return (((mixed << 17) | (mixed >>> 15)) + 0x52dce729) | 0;
};

export const finishedLow = (low: number, high: number): number => {
  const mixed = Math.imul(low ^ (low >>> 16) ^ (high >>> 7), 0x85ebca6b);
  return mixed ^ (mixed >>> 13);
};

export const finishedHigh = (low: number, high: number): number => {
  const mixed = Math.imul(high ^ (high >>> 16) ^ low, 0xc2b2ae35);
  return mixed ^ (mixed >>> 13);
};
