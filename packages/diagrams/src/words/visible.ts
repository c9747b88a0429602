import { cutText, decodedPaths, isBalanced, isolated, withIsolatesClosed } from "@lightcone/base";
import { graphemesOf } from "./graphemes.ts";
import { outsideNumbers } from "./whole-numbers.ts";

/**
 * Makes text from a learner's code safe to display: invisible or disruptive characters (control characters,
 * bidirectional overrides, lone surrogates, long runs of combining marks) are replaced by escapes. Markup is escaped
 * elsewhere, when it is written. The marks of `isolated` stay if they are balanced, because they then affect nothing else.
 */
export function visible(text: string): string {
  const keepsIsolates = isBalanced(text);
  return text
    .replace(COMBINING_RUN, "$1")
    .replace(INVISIBLE, (character) =>
      keepsIsolates && ISOLATE.test(character) ? character : escaped(character),
    );
}

// Format characters (except the two joiners, which scripts and emoji need), line breaks, and characters that XML 1.0
// forbids.
const INVISIBLE = /(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]/gu;
const ISOLATE = /[\u2066\u2067\u2069]/;
const COMBINING_RUN = /(\p{M}{2})\p{M}+/gu;

const named: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t" };

function escaped(character: string): string {
  const hexadecimal = (character.codePointAt(0) ?? 0).toString(16);
  return (
    named[character] ??
    (hexadecimal.length > 4 ? `\\u{${hexadecimal}}` : `\\u${hexadecimal.padStart(4, "0")}`)
  );
}

/** Cuts a text to at most `limit` characters (code points). An ellipsis marks the cut. */
export function clip(text: string, limit: number): string {
  // Look only at the part of a huge string that can be shown: a code point takes at most two units.
  const characters = [...text.slice(0, 2 * limit + 2)];
  return characters.length <= limit ? text : cutAt(text, characters.slice(0, limit - 1).join("").length);
}

function cutAt(text: string, length: number): string {
  const start = cutText(text, length);
  return isBalanced(text) ? withIsolatesClosed(start) : start;
}

/** Text from a learner's code on one line of at most `limit` characters, with invisible characters escaped. */
export function brief(text: string, limit: number): string {
  return clip(visible(clip(text, limit)), limit);
}

/** The most code units of one character that `readable` allows for: an emoji in a path has 12. */
const LONGEST_CHARACTER = 12;

/**
 * Like `brief`, but with decoded paths, in its own direction, and cut between whole characters and numbers. The result is only for display:
 * the names of moves are made with `brief`.
 */
export function readable(text: string, limit: number): string {
  const whole = visible(decodedPaths(clip(text, LONGEST_CHARACTER * limit)));
  const characters = graphemesOf(whole);
  if (characters.length <= limit) return isolated(whole);
  return isolated(cutAt(whole, outsideNumbers(whole, characters.slice(0, limit - 1).join("").length)));
}
