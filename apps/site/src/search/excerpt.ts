/** What a result shows of its text, and the address that leads to this text. */
import { stemmer } from "stemmer";
import { gap, pageUrl } from "./entry.ts";
import type { Found } from "./search-entries.ts";
import { type Word, wordsOf } from "./words.ts";

export type Piece = { readonly text: string; readonly isMatch: boolean };

/** The letters of an excerpt, and how many of them come before the first match. */
const length = 170;
const before = 50;

/** The text around the first match, in pieces; the beginning of the text if only the title matches, and for a definition. */
export function excerptOf(found: Found): Piece[] {
  const { entry } = found;
  const { text, words } = bestText(found) ?? { text: entry.texts[0] ?? "", words: [] };
  const ends = wordsOf(text);
  const first = words[0]?.from ?? 0;
  const from =
    entry.kind === "term" || first <= before
      ? 0
      : (ends.find((word) => word.from >= first - before)?.from ?? 0);
  const to =
    text.length - from <= length
      ? text.length
      : (ends.findLast((word) => word.to <= from + length)?.to ?? from + length);
  const pieces: Piece[] = [];
  const add = (start: number, end: number, isMatch: boolean) => {
    const part = text.slice(start, end).replaceAll(gap, "");
    if (part !== "") pieces.push({ text: part, isMatch });
  };
  let last = from;
  if (from > 0) pieces.push({ text: "… ", isMatch: false });
  for (const word of words.filter((each) => each.from >= from && each.to <= to)) {
    add(last, word.from, false);
    add(Math.max(last, word.from), word.to, true); // pairs of letters overlap
    last = word.to;
  }
  add(last, to, false);
  if (to < text.length) pieces.push({ text: " …", isMatch: false });
  return pieces;
}

const maxEchoed = 60;

/** The question as a message repeats it. */
export function echoOf(question: string): string {
  const letters = Array.from(question);
  return letters.length > maxEchoed ? `${letters.slice(0, maxEchoed).join("")}…` : question;
}

/** A browser looks for this many words of a paragraph. Fewer might occur earlier in the page, too. */
const sought = 8;

/**
 * The address of a result. If possible, it ends with some words of the matching paragraph, and browsers scroll to them and highlight them
 * (https://wicg.github.io/scroll-to-text-fragment/).
 */
export function addressOf(found: Found): string {
  const { kind, url } = found.entry;
  const match = kind === "lesson" || kind === "guide" ? bestText(found) : null;
  if (match === null) return url;
  const at = match.words[0]!.from;
  const from = match.text.lastIndexOf(gap, at) + 1;
  const end = match.text.indexOf(gap, at);
  const part = match.text.slice(from, end === -1 ? undefined : end);
  const words = wordsOf(part);
  const first = Math.max(0, words.findIndex((word) => word.from >= at - from) - 2);
  const chosen = words.slice(Math.min(first, Math.max(0, words.length - sought)), first + sought);
  const text = part.slice(chosen[0]!.from, chosen.at(-1)!.to);
  if (!isDistinctive(text, found)) return url;
  const written = encodeURIComponent(text).replaceAll("-", "%2D");
  return `${url}${url.includes("#") ? "" : "#"}:~:text=${written}`;
}

/** A shorter text may also occur in a menu, an output or another part of the page that the index lacks. */
const minSoughtLetters = 30;

/** A browser scrolls to the first occurrence of a text in the page, even if the anchor names another section. */
function isDistinctive(text: string, { entry, among = [] }: Found): boolean {
  const elsewhere = among
    .filter((other) => other !== entry && pageUrl(other) === pageUrl(entry))
    .flatMap(({ title, texts }) => [title, ...texts])
    .join("\n")
    .replaceAll(gap, "");
  return text.length >= minSoughtLetters && !elsewhere.toLowerCase().includes(text.toLowerCase());
}

type Match = { readonly text: string; readonly words: readonly Word[] };

/** The text with the most different words that match; null if only the title has any. */
function bestText({ entry, stems }: Found): Match | null {
  let best: { match: Match | null; count: number } = { match: null, count: 0 };
  for (const text of entry.texts) {
    const words = wordsOf(text).filter((word) => stems.includes(stemmer(word.text)));
    const count = new Set(words.map((word) => stemmer(word.text))).size;
    if (count > best.count) best = { match: { text, words }, count };
  }
  return best.match;
}
