/** KaTeX runs on the page's own thread, and a caption or a notebook may come from a stranger. These limits keep it from hanging the page. */

/** A few characters can ask for millions of symbols: with macros, with KaTeX's own commands, or with the columns of `alignedat`. */
const unbounded =
  /\\(?:[gex]?def|(?:future)?let|(?:new|renew|provide)command)(?![a-z])|\\[a-z]*@|\\begin(?!\{(?:cases|[pbv]?matrix|array|aligned|gathered|split|(?:align|gather|equation)\*?)\})/i;

/** The time for a table grows with its rows times its columns. */
const longestFormula = 2_000;

/** Whether a formula is short, and the time to typeset it depends only on its length. */
export const isBounded = (tex: string): boolean => tex.length <= longestFormula && !unbounded.test(tex);

/** The characters of TeX that the captions and shared texts of a page may still show. */
let room = 20_000;

/** Takes room for a formula, and returns a function that gives it back; null if the page has too many formulas. */
export function takeRoom(tex: string): (() => void) | null {
  const size = Math.max(tex.length, 10);
  if (size > room) return null;
  room -= size;
  return () => void (room += size);
}
