/** A text as the end of a sentence. The message of an error may or may not have its own punctuation. */
export const withPeriod = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`);
