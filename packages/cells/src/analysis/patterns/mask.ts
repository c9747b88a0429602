/**
 * Prepares code for a search with a pattern, where the page has no parser or the reader is still typing. All other characters keep
 * their offsets and lines.
 */
import { tokenize } from "./tokens.ts";

export const toSpaces = (text: string): string => text.replaceAll(/[^\n]/g, " ");

/** The source without comments and templates. A string in quotes stays, but it cannot begin a line with code. */
export const maskCommentsAndTemplates = (source: string): string =>
  maskTokens(source, (text) => (/^["']/.test(text) ? text : toSpaces(text)));

/** The source without comments. */
export const maskComments = (source: string): string => maskTokens(source, (text) => text);

/** The source without comments and without strings that look like code. */
export const maskCommentsAndStrings = (source: string): string =>
  maskTokens(source, (text) => text.replaceAll(/[^\w\n"'-]/g, " "));

const maskTokens = (source: string, changeString: (text: string) => string) =>
  tokenize(source)
    .map(({ kind, text }) => {
      if (kind === "comment") return toSpaces(text);
      return kind === "string" ? changeString(text) : text;
    })
    .join("");
