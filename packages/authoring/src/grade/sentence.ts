import { plural } from "@lightcone/base";

/** An error message of the command as a sentence. */
export function sentence(message: string): string {
  const text = message.replace(/^✗ /, "").trim();
  const capitalized = beginsWithCode.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(text) ? capitalized : `${capitalized}.`;
}

/** A first word such as `standardRules` or `log.at`, or one that an error of the engine is about. */
const beginsWithCode = /^[a-z]+(?:[A-Z\d_([]|\.\w| is not (?:defined|a function|a constructor|iterable))/;

/** A number with its noun: `1 point`, `2.5 points`. Its digits are not grouped. */
export const counted = (count: number, noun: string): string => `${count} ${plural(count, noun)}`;
