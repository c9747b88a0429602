import { groupDigits } from "@lightcone/base";

const longestPrint = 1_000;

/** A string of over `longest` characters keeps only its `start`, which leaves room for the note about its length. */
const strings = { longest: 60, start: 30 };

/** A string in quotation marks. The console of a cell may have cut it already, and then counts the rest behind it. */
const literals = /"([^"\\\n]*(?:\\.[^"\\\n]*)*)("?)(?: \(and ([\d,]+) more characters\))?/g;
const characters = /\\u[\da-f]{4}|\\.|./gsu;

/**
 * Shortens the strings in a long print, so that all its fields stay visible. It works on the text, because services often
 * print JSON that they have not parsed. A print that is still too long loses its end.
 */
export function shortenPrint(text: string): string {
  if (text.length <= longestPrint) return text;
  const short = text.replace(literals, shortenLiteral);
  return short.length <= longestPrint ? short : `${short.slice(0, longestPrint)}…`;
}

function shortenLiteral(literal: string, content: string, closingQuote: string, rest = "0"): string {
  const all = content.match(characters) ?? [];
  if (closingQuote === "" || all.length <= strings.longest) return literal;
  const length = all.length + Number(rest.replaceAll(",", ""));
  return `"${all.slice(0, strings.start).join("")}…" (${groupDigits(length)} characters)`;
}
