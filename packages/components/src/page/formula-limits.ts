/** KaTeX runs on the page's own thread, and a caption may come from a stranger's code. These limits keep it from hanging the page. */

/** A few characters can ask for millions of symbols: with macros, with KaTeX's own commands, or with the columns of `alignedat`. */
const unbounded =
  /\\(?:[gex]?def|(?:future)?let|(?:new|renew|provide)command)(?![a-z])|\\[a-z]*@|\\begin(?!\{(?:cases|[pbv]?matrix)\})/i;

/** Whether the time to typeset a formula depends only on its length. */
export const isBounded = (tex: string): boolean => !unbounded.test(tex);

/** The characters of TeX that the captions of a page may still show. */
let room = 20_000;

/** Takes room for a formula, and returns a function that gives it back; null if the page has too many formulas. */
export function takeRoom(tex: string): (() => void) | null {
  const size = Math.max(tex.length, 10);
  if (size > room) return null;
  room -= size;
  return () => void (room += size);
}
