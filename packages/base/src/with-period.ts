/** A text as the end of a sentence. The message of an error may or may not have its own punctuation, in any script, and may be isolated. */
export const withPeriod = (text: string): string => (/\p{STerm}\u2069*$/u.test(text) ? text : `${text}.`);
