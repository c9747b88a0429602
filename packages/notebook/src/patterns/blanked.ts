/**
 * Prepares code for a search with a pattern, where the page has no parser or the reader is still typing. All other characters keep
 * their offsets and lines.
 */
import { tokens } from "./tokens.ts";

export const spaces = (text: string): string => text.replaceAll(/[^\n]/g, " ");

/** The source without comments and templates. A string in quotes stays, but it cannot begin a line with code. */
export const withoutLongText = (source: string): string =>
  blanked(source, (text) => (/^["']/.test(text) ? text : spaces(text)));

/** The source without comments. */
export const withoutComments = (source: string): string => blanked(source, (text) => text);

/** The source without comments and without strings that look like code. */
export const withoutText = (source: string): string =>
  blanked(source, (text) => text.replaceAll(/[^\w\n"'-]/g, " "));

const blanked = (source: string, changeString: (text: string) => string) =>
  tokens(source)
    .map(({ kind, text }) => {
      if (kind === "comment") return spaces(text);
      return kind === "string" ? changeString(text) : text;
    })
    .join("");
