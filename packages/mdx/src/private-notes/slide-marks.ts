/** The attribute `data-slide` in the text of a lesson. A misspelled mark of private notes would publish them. */
import { typosBetween } from "../diagnostics/nearest.ts";
import { type Attribute, attributesIn, unquoted } from "../syntax/html-attributes.ts";

export type Mistake = { readonly at: number; readonly message: string; readonly hint: string };

/** The attribute and its likely misspellings, with its value. */
const marks =
  /(?<![\w-])(dat[ae][-_]?slide?s?)(?![\w-])(?:\s*=\s*("[^"<>]*"|'[^'<>]*'|\{[^{}<>]*\}|[^\s<>]*)|[\s:"']+(notes?)\b)?/gi;
const publicValues = ["", "true", "only", "skip"];
const privateWords = ["note", "notes", "speaker", "presenter", "private", "secret", "hide", "hidden"];
/** These words are one letter away from a private one. */
const otherWords = ["none", "node", "nodes", "vote", "votes", "side", "wide"];

/** The names that other tools give to notes. The singular is usually a public box. */
export const notesName = /^(?:notes|private|(?:speaker|presenter|lecturer|private|slide)[-_]?notes?)$/i;

/** In Markdown, "prev" and "next" belong to a carousel in an imported page. */
export const isPublicValue = (value: string, isMdx: boolean): boolean =>
  publicValues.includes(value) || (!isMdx && (value === "prev" || value === "next"));

export const mayHaveMarks = (text: string): boolean =>
  text.search(marks) >= 0 || [...attributesIn(text)].some((attribute) => doubtAbout(attribute) !== null);

/** Finds the offsets of the marks of private notes, the marks that may mean the same, and the other unknown ones. */
export function readSlideMarks(prose: string, isMdx: boolean) {
  const openings = new Set<number>();
  const mistakes: Mistake[] = [];
  const warnings: Mistake[] = [];
  const inTags = new Uint8Array(prose.length);
  for (const { 0: tag, index } of prose.matchAll(/<[a-z]\w*\s[^<>]*/gi))
    inTags.fill(1, index, index + tag.length);

  for (const { 1: name, 2: written = "", 3: loose, index: at } of prose.matchAll(marks)) {
    const value = loose ?? unquoted(written);
    const shown = `${name}${loose ? ` ${loose}` : `=${written.slice(0, 40).replace(/\s+/g, " ")}`}`;
    if (isPublicValue(value, isMdx) || (loose !== undefined && !inTags[at])) continue;
    if (name === "data-slide" && value === "notes" && loose === undefined) openings.add(at);
    else if (soundsPrivate(value)) mistakes.push(unknown(at, shown));
    else if (name === "data-slide" && inTags[at] && /\s/.test(prose[at - 1]!))
      warnings.push(unknown(at, shown));
  }
  for (const attribute of attributesIn(prose)) {
    const doubt = doubtAbout(attribute);
    const shown = attribute.written.slice(0, 60).replace(/\s+/g, " ");
    if (doubt === "error") mistakes.push(unknown(attribute.at, shown));
    if (doubt === "warning") warnings.push(published(attribute.at, shown));
  }
  return { openings, mistakes, warnings };
}

/** Whether another attribute was meant to mark private notes. It is only a warning if public text could have it too, and its element is then left out. */
export function doubtAbout({
  tag,
  name,
  value,
}: Pick<Attribute, "tag" | "name" | "value">): "error" | "warning" | null {
  if (name.length > 30 || name.search(marks) >= 0) return null;
  const isBlock = ["div", "aside", "section"].includes(tag);
  if (isBlock && notesName.test(name.replace(/^data-?/i, ""))) return value === null ? "error" : "warning";
  if (value === null) return null;
  if (/^class(?:Name)?$/i.test(name))
    return isBlock && value.split(/\s+/).some((each) => notesName.test(each)) ? "warning" : null;
  const typos = typosBetween(name, "data-slide");
  const isNear = typos <= 1 || typosBetween(name, "slide") <= 1;
  if (isNear) return soundsPrivate(value) ? "error" : null;
  if (typos === 2 && notesName.test(value)) return "error";
  return isBlock && /^data/i.test(name) && notesName.test(value) ? "warning" : null;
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

export const published = (at: number, written: string): Mistake => ({
  at,
  message: `\`${written}\` does not make notes private, so readers will see this text`,
  hint: 'Write `<div data-slide="notes">` for private notes. If the text is for readers, choose another name.',
});

const unknown = (at: number, written: string): Mistake => ({
  at,
  message: `\`${written}\` is not a mark for slides, so readers would see this text`,
  hint: 'Write `data-slide="notes"` for private notes. The other marks are `data-slide`, `data-slide="only"` and `data-slide="skip"`.',
});
