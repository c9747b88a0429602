/** Recognizes text on which the parser of Markdown would be slow, without parsing it. */
import { groupDigits } from "@lightcone/base";
import type { Words } from "../text/markdown-marks.ts";
import { isListing } from "./fences.ts";
import { limits } from "./limits.ts";

/** The last alternative is for words such as `a.b.c`, in which the parser looks for an address after each dot. */
const marks = /[*_~[\]{}<>$`@]|[^\w\s|](?=\w)/g;
const containers = /^(?:[ \t]*(?:>|[-*+][ \t]|\d{1,9}[.)][ \t]|\[\^[^\]\s]*\]:))*[ \t]*/;

const count = (text: string, pattern: RegExp) => text.match(pattern)?.length ?? 0;

export const tooDeep: Words = {
  message: `a text is nested more than ${limits.depth} levels deep`,
  hint: "Use fewer lists, quotations and elements inside one another.",
};

export const tooManyMarks: Words = {
  message: `the text has more than ${groupDigits(limits.marks)} line breaks and Markdown marks, such as \`*\` and \`[\``,
  hint: "Split it into several notebooks.",
};

/** How much a text block counts toward `limits.marks`. */
export function marksIn(text: string): number {
  if (isListing(text)) return 0;
  // MDX parses code again at each place where it may end: at a brace, and at a blank line after `import` or `export`.
  const ends = count(text, /\}/g) + (/^(?:import|export) /m.test(text) ? count(text, /\n[ \t]*\n/g) : 0);
  const parsedAgain = Math.floor((ends * Math.min(text.length, limits.textCharacters)) / 2000);
  return count(text, marks) + count(text, /[\n|&\\!]/g) + parsedAgain;
}

/** Why a text block is beyond the limits, and on which of its lines; null if it is within them. */
export function textExcess(text: string): (Words & { readonly line: number }) | null {
  if (text.length <= limits.characters && isListing(text)) return null;
  if (text.length > limits.textCharacters || count(text, /\n/g) >= limits.textLines) {
    const message = `a text has more than ${groupDigits(limits.textCharacters)} characters or ${groupDigits(limits.textLines)} lines`;
    return { line: 1, message, hint: "Split it into several text blocks." };
  }
  let inParagraph = 0;
  for (const [index, line] of text.split("\n").entries()) {
    const isBlank = /^[ \t]*$/.test(line);
    inParagraph = isBlank ? 0 : inParagraph + count(line, marks);
    if (inParagraph > limits.paragraphMarks) {
      const message = `a paragraph has more than ${groupDigits(limits.paragraphMarks)} Markdown marks, such as \`*\` and \`[\``;
      return { line: index + 1, message, hint: "Split it with blank lines, or put it into a code cell." };
    }
    const prefix = isBlank ? "" : containers.exec(line)![0];
    if (count(prefix, /[>*+.):-]/g) > limits.depth || prefix.length > 4 * limits.depth)
      return { line: index + 1, ...tooDeep };
  }
  return marksIn(text) > limits.marks ? { line: 1, ...tooManyMarks } : null;
}

/** Why the text blocks of a notebook are beyond the limits; null if they are within them. */
export function textsExcess(texts: readonly string[]): Words | null {
  for (const text of texts) {
    const excess = textExcess(text);
    if (excess !== null) return excess;
  }
  return texts.reduce((sum, text) => sum + marksIn(text), 0) > limits.marks ? tooManyMarks : null;
}
