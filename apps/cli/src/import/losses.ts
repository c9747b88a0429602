/** Compares a page with the LaTeX or reStructuredText that it was made from. */
import { posix } from "node:path";
import type { LessonIR } from "@lightcone/mdx";
import type { Original } from "./formats/converted.ts";
import { lostWords } from "./lost-words.ts";
import { decodeAddress } from "./source/find-file.ts";
import { lettersOf } from "./source/labels.ts";

/** As `lostWords`. Braces and accents may split or change a word, so it also counts as shown if its letters are next to a neighbor's. */
export function lostProse({ prose }: Original, shown: string): ReturnType<typeof lostWords> {
  const letters = lettersOf(shown);
  const plain = prose
    .normalize()
    .toLowerCase()
    .replace(/[^\p{L}\d\n]+/gu, " ");
  return lostWords(plain, shown).flatMap(({ line, words }) => {
    const all = line.trim().split(" ");
    const phrases = all.length === 1 ? [all] : all.slice(1).map((word, at) => [all[at]!, word]);
    const present = phrases.filter((phrase) => letters.includes(lettersOf(phrase.join("")))).flat();
    const lost = words.filter((word) => !present.includes(word));
    return lost.length === 0 ? [] : [{ line, words: lost }];
  });
}

export function lostFigures({ figures }: Original, { addresses }: LessonIR): string[] {
  const nameOf = (address: string) => lettersOf(posix.parse(decodeAddress(address)).name);
  const shown = new Set(addresses.map(({ url }) => nameOf(url)));
  return figures.filter((figure) => !shown.has(nameOf(figure)));
}

/** The lines of these texts that have all the pieces, in any case. */
export function* placesOf(pieces: readonly string[], texts: ReadonlyMap<string, string>) {
  for (const [file, text] of texts)
    for (const [at, line] of text.toLowerCase().split("\n").entries())
      if (pieces.every((piece) => line.includes(piece.toLowerCase()))) yield { file, line: at + 1 };
}

export function placeOf(pieces: readonly string[], texts: ReadonlyMap<string, string>) {
  const [first = null] = placesOf(pieces, texts);
  return first;
}
