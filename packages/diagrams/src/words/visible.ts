import { cutText } from "@lightcone/base";

/**
 * Makes text from a learner's code safe to display: invisible or disruptive characters (control characters,
 * bidirectional overrides, lone surrogates, long runs of combining marks) are replaced by escapes. Markup is escaped
 * elsewhere, when it is written.
 */
export function visible(text: string): string {
  return text.replace(COMBINING_RUN, "$1").replace(INVISIBLE, escaped);
}

// Format characters (except the two joiners, which scripts and emoji need), line breaks, and characters that XML 1.0
// forbids.
const INVISIBLE = /(?![\u200c\u200d])[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}\ufffe\uffff]/gu;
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
  return characters.length <= limit ? text : cutText(text, characters.slice(0, limit - 1).join("").length);
}

/** Text from a learner's code on one line of at most `limit` characters, with invisible characters escaped. */
export function brief(text: string, limit: number): string {
  return clip(visible(clip(text, limit)), limit);
}
