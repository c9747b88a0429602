/**
 * The bins of a histogram with an unlimited range: one for each integer up to 127, then 64 equal ones between every two
 * powers of 2. The middle of a bin is within 1/128 (0.8 %) of all its values. Integers of 53 bits and either sign need
 * 6,145 bins. The idea comes from HdrHistogram.
 */

/** The bin of an integer. It is negative for negative integers and never decreases as the integer grows. */
export function binOf(value: number): number {
  if (value < 0) return -binOf(-value);
  if (value < 128) return value;
  const length = value < 2 ** 32 ? 32 - Math.clz32(value) : 64 - Math.clz32(value / 2 ** 32);
  const shift = length - 7; // drops all but 7 bits, the first of which is 1
  return shift * 64 + Math.floor(value / 2 ** shift);
}

/** The integer in the middle of a bin; if there are two, the one closer to 0. */
export function middleOfBin(bin: number): number {
  if (bin < 0) return -middleOfBin(-bin);
  if (bin < 128) return bin;
  const shift = Math.floor(bin / 64) - 1;
  return (bin - shift * 64) * 2 ** shift + 2 ** (shift - 1) - 1;
}
