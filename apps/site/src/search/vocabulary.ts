/** The words of an index as they are written. Typing mistakes are corrected against these, because a mistake can change a stem. */
import { editDistance } from "@lightcone/base";
import { stemmer } from "stemmer";
import { wordsOf } from "./words.ts";

/** With more edits, correct words that the texts lack would turn into unrelated ones. */
const maxEdits = ({ length }: string) => (length < 4 ? 0 : length < 9 ? 1 : 2);

export class Vocabulary {
  readonly stems = new Set<string>();
  readonly #words = new Map<string, { readonly stem: string; count: number }>();

  /** Adds the words of a text, and returns their stems. Each word is stemmed once, which saves much of the time to build an index. */
  add(text: string): string[] {
    return wordsOf(text).map(({ text: word }) => {
      let known = this.#words.get(word);
      if (!known) {
        known = { stem: stemmer(word), count: 0 };
        this.#words.set(word, known);
        this.stems.add(known.stem);
      }
      known.count++;
      return known.stem;
    });
  }

  has(word: string): boolean {
    return this.#words.has(word);
  }

  /** The stem to look up for a word of a question. An unfinished word can be longer than its stem, as "lineariza" is. */
  stemFor(word: string, isUnfinished: boolean): string {
    const stem = stemmer(word);
    if (this.stems.has(stem)) return stem;
    const completed = isUnfinished ? this.#commonestStem((known) => known.startsWith(word)) : undefined;
    if (completed !== undefined) return completed.startsWith(stem) ? stem : completed;
    for (let edits = 1; edits <= maxEdits(word); edits++) {
      const corrected = this.#commonestStem((known) => isMistyped(word, known, edits));
      if (corrected !== undefined) return corrected;
    }
    return stem;
  }

  #commonestStem(fits: (word: string) => boolean): string | undefined {
    const fitting = [...this.#words].filter(([word]) => fits(word)).map(([, known]) => known);
    return fitting.sort((a, b) => b.count - a.count)[0]?.stem;
  }
}

function isMistyped(word: string, known: string, edits: number): boolean {
  if (Math.abs(word.length - known.length) > edits) return false;
  return editDistance(word, known, { exchanges: true }) <= edits;
}
