/** The attribute `data-slide` in the text of a lesson. A misspelled mark of private notes would publish them. */
import { typosBetween } from "../diagnostics/nearest.ts";

export type Mistake = { readonly at: number; readonly message: string; readonly hint: string };

/** The attribute and its likely misspellings, with its value. */
const marks =
  /(?<![\w-])(dat[ae][-_]?slide?s?)(?![\w-])(?:\s*=\s*("[^"<>]*"|'[^'<>]*'|\{[^{}<>]*\}|[^\s<>]*)|[\s:"']+(notes?)\b)?/gi;
const publicValues = ["", "true", "only", "skip"];
const privateWords = ["note", "notes", "speaker", "presenter", "private", "secret", "hide", "hidden"];
/** These words are one letter away from a private one. */
const otherWords = ["none", "node", "nodes", "vote", "votes", "side", "wide"];

export const mayHaveMarks = (text: string): boolean => text.search(marks) >= 0;

/** Finds the offsets of the marks of private notes, the marks that may mean the same, and the other unknown ones. */
export function readSlideMarks(prose: string, isMdx: boolean) {
  const openings = new Set<number>();
  const mistakes: Mistake[] = [];
  const warnings: Mistake[] = [];
  const inTags = new Uint8Array(prose.length);
  for (const { 0: tag, index } of prose.matchAll(/<[a-z]\w*\s[^<>]*/gi))
    inTags.fill(1, index, index + tag.length);

  for (const { 1: name, 2: written = "", 3: loose, index: at } of prose.matchAll(marks)) {
    const value = loose ?? written.replace(/^[{"'`]+|[}"'`]{1,2}$/g, "");
    const shown = `${name}${loose ? ` ${loose}` : `=${written.slice(0, 40).replace(/\s+/g, " ")}`}`;
    if (publicValues.includes(value) || (loose !== undefined && !inTags[at])) continue;
    if (!isMdx && (value === "prev" || value === "next")) continue; // a carousel in an imported page
    if (name === "data-slide" && value === "notes" && loose === undefined) openings.add(at);
    else if (soundsPrivate(value)) mistakes.push(unknown(at, shown));
    else if (name === "data-slide" && inTags[at] && /\s/.test(prose[at - 1]!))
      warnings.push(unknown(at, shown));
  }
  return { openings, mistakes, warnings };
}

function soundsPrivate(value: string): boolean {
  const words =
    value
      .slice(0, 80)
      .toLowerCase()
      .match(/[a-z]+/g) ?? [];
  return [...words, words.join("")].some(
    (word) =>
      /^(?:speak|priv)|(?:speaker|presenter|lecturer?)notes?$/.test(word) ||
      (!otherWords.includes(word) && privateWords.some((known) => typosBetween(word, known) <= 1)),
  );
}

const unknown = (at: number, written: string): Mistake => ({
  at,
  message: `\`${written}\` is not a mark for slides, so readers would see this text`,
  hint: 'Write `data-slide="notes"` for private notes. The other marks are `data-slide`, `data-slide="only"` and `data-slide="skip"`.',
});
