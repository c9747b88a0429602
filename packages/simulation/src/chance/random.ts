/**
 * Random draws without a sequence: each is a hash of (seed, entity, purpose, index). So adding a node or a draw does
 * not change any other draw (counter-based generators: Salmon et al., "Parallel random numbers: as easy as 1, 2, 3", SC
 * 2011). The mixing constants are those of a two-round multiply-xorshift finalizer with low bias.
 */

/** Maps 32 bits to 32 well-mixed bits, one to one. */
export const mix = (x: number): number => signedMix(x) >>> 0;

/** The same bits as a signed integer, which V8 can return without allocating a number. */
function signedMix(x: number): number {
  x = Math.imul(x ^ (x >>> 16), 0x21f0aaad);
  x = Math.imul(x ^ (x >>> 15), 0x735a2d97);
  return x ^ (x >>> 15);
}

/** A 32-bit hash of a string. */
export function hashText(text: string): number {
  let hash = 0x811c9dc5 ^ text.length;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return mix(hash);
}

const weyl = 0x9e3779b9; // 2^32 divided by the golden ratio, which spreads successive multiples evenly

/** The random draws of one entity for one purpose. The key has two words, so that two streams practically never coincide. */
export type Stream = { readonly high: number; readonly low: number };

/**
 * A source of random numbers for `draw`. The same seed and words always give the same numbers.
 *
 * @example
 * const [coins, dice] = [stream(1, "coins"), stream(1, "dice")];
 * [draw(coins, 0), draw(dice, 0), draw(coins, 0)]; // the first and the last are equal
 */
export function stream(seed: number, ...words: readonly string[]): Stream {
  let high = mix(seed >>> 0);
  let low = mix((seed / 2 ** 32) | 0) ^ weyl;
  for (const word of words) {
    const bits = hashText(word);
    high = mix(high ^ bits);
    low = mix(Math.imul(low, 31) + bits);
  }
  return { high, low };
}

/**
 * The draw with this index: a uniform multiple of 2^-32 from [0, 1).
 *
 * @example
 * const rolls = stream(7, "rolls");
 * [0, 1, 2, 3, 4].map((index) => 1 + Math.floor(6 * draw(rolls, index)));
 */
export function draw(stream: Stream, index: number): number {
  return (bitsOf(stream, index) >>> 0) / 2 ** 32;
}

const bitsOf = ({ high, low }: Stream, index: number): number =>
  signedMix(signedMix(((high | 0) + Math.imul(index, weyl)) | 0) ^ low);
