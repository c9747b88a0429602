/** Keeps text from right to left in its order, by Unicode's isolates (UAX #9). They work in HTML, SVG and plain text alike. */

const LEFT_TO_RIGHT = "\u2066";
const RIGHT_TO_LEFT = "\u2067";
const END = "\u2069";

/** The blocks that Unicode reserves for scripts from right to left. */
const rightToLeft = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * A text that keeps its own direction wherever it is put, and does not disturb its neighbors. A text without letters from right to left
 * stays as it is, and so does one in which all of them are isolated. Isolate a value after shortening it, and only for display.
 */
export function isolated(text: string): string {
  if (!rightToLeft.test(text)) return text;
  const own = outsideOfIsolates(text);
  if (!rightToLeft.test(own)) return text;
  return `${runsRightToLeft(own) ? RIGHT_TO_LEFT : LEFT_TO_RIGHT}${text}${END}`;
}

/** Most words decide, because a Hebrew sentence may begin with a Latin name. Paths and quotations count only if nothing else does. */
function runsRightToLeft(text: string): boolean {
  const wordsIn = (part: string) => part.match(/\p{L}[\p{L}\p{M}]*/gu);
  const words = wordsIn(text.replace(/(?<!\S)\/\S*|“[^“”]*”/g, "")) ?? wordsIn(text) ?? [];
  const lead = words.reduce((sum, word) => sum + (rightToLeft.test(word) ? 1 : -1), 0);
  return lead === 0 ? rightToLeft.test(words[0] ?? "") : lead > 0;
}

function outsideOfIsolates(text: string): string {
  let depth = 0;
  let outside = "";
  for (const character of text) {
    if (character === LEFT_TO_RIGHT || character === RIGHT_TO_LEFT) depth++;
    else if (character === END) depth = Math.max(0, depth - 1);
    else if (depth === 0) outside += character;
  }
  return outside;
}
