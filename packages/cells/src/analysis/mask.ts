/**
 * Prepares code for a search with a pattern, which must not match in a comment or a string. All other characters keep their offsets
 * and lines. If a token cannot be read, the text stays as it is from there on.
 */
import { readTokens } from "./tokens.ts";

/** The source with spaces in place of its comments. */
export const maskComments = (source: string): string => maskTokens(source, []);

/** The source with spaces in place of its comments, its regular expressions, and the text of its strings and templates. */
export const maskCommentsAndLiterals = (source: string): string =>
  maskTokens(source, ["string", "template", "invalidTemplate", "regexp"]);

const toSpaces = (text: string) => text.replace(/\S/g, " ");

function maskTokens(source: string, kinds: readonly string[]): string {
  const { tokens, unread } = readTokens(source);
  let result = "";
  for (const { text: kind, offset, end } of tokens) {
    const text = source.slice(offset, end);
    result += toSpaces(source.slice(result.length, offset));
    if (!kinds.includes(kind)) result += text;
    else if (kind === "string") result += text[0] + toSpaces(text.slice(1, -1)) + text[0];
    else result += toSpaces(text);
  }
  return result + (unread || toSpaces(source.slice(result.length)));
}
