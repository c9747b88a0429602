/**
 * Finds and ranks entries in the page. MiniSearch does the search, because it is small and knows beginnings of words and typing
 * mistakes.
 */
import MiniSearch, { type SearchOptions, type SearchResult } from "minisearch";
import { stemmer } from "stemmer";
import type { Entry } from "./entry.ts";
import { topicOf, wordsOf, type Word } from "./words.ts";

export type Found = {
  readonly entry: Entry;
  /** The text that matches best, and where the matching words are. Null if only the title matches. */
  readonly match: Match | null;
  /** The question names the entry, by its title or an alias. */
  readonly isNamed?: boolean;
  /** The entry lacks some words of the question. */
  readonly isPartial?: boolean;
};
export type Match = { readonly text: string; readonly words: readonly Word[] };

export type Search = (question: string) => readonly Found[];

/** A page has at most this many results, so that one lesson does not fill the list. */
const mostOfPage = 3;

/** After the pages that a question names, definitions and lessons rank above claims and other pages. The code of cells comes last. */
const weights = { term: 1.2, lesson: 1, claim: 0.3, page: 0.3, code: 0.1 };
const order = { term: 0, lesson: 0, claim: 1, page: 1, code: 2 };

const stemsOf = (text: string) => wordsOf(text).map((word) => stemmer(word.text));

/** A word of a question finds at most this many longer words. */
const mostForms = 30;

export function createSearch(entries: readonly Entry[]): Search {
  const known = new Set<string>();
  const index = new MiniSearch({
    fields: ["title", "texts", "within", "keywords"],
    tokenize: stemsOf,
    processTerm(stem) {
      known.add(stem);
      return stem;
    },
  });
  index.addAll(
    entries.map(({ title, texts, within, keywords, kind }, id) => ({
      id,
      texts: [...texts, kind === "claim" ? title : ""].join("\n"),
      title: kind === "claim" ? "" : title, // the title of a claim is only its id
      within: kind === "lesson" ? within : "",
      keywords,
    })),
  );

  // The stemmer knows only English. In other languages, a word also finds its compounds and its forms with prefixes or endings.
  const isEnglish = entries.every(({ language = "en" }) => /^en\b/i.test(language));
  function formsOf(stem: string): string[] {
    if (isEnglish || stem.length < 3) return [stem];
    const longer = [...known].filter((word) => word !== stem && word.includes(stem));
    return [...longer.sort((a, b) => a.length - b.length).slice(0, mostForms), stem];
  }

  const options = (question: string): SearchOptions => {
    const isOpen = /[\p{L}\p{N}]$/u.test(question); // the reader may still be typing the last word
    return {
      tokenize: (text) => topicOf(text).map((word) => stemmer(word)),
      processTerm: formsOf,
      prefix: (stem, place, stems) => isOpen && place === stems.length - 1 && stem.length > 1,
      fuzzy: (stem) => (known.has(stem) || stem.length < 4 ? false : stem.length < 7 ? 1 : 2),
      boost: { title: 4, within: 0.5, keywords: 0.5 },
      boostDocument: (id) => weights[entries[id as number]!.kind],
    };
  };

  return (question) => {
    const asked = stemsOf(question).join(" ");
    const results = index.search(question, options(question));
    const wordCount = new Set(topicOf(question).map((word) => stemmer(word))).size;
    const rarest = rarestWord(results);
    const ranked = results
      .map((result) => {
        const entry = entries[result.id as number]!;
        const isTitle = stemsOf(entry.title).join(" ") === asked;
        return {
          entry,
          result,
          isNamed: isNamedBy(asked, entry),
          hasAllWords: result.queryTerms.length >= wordCount,
          score: result.score * (isTitle ? 4 : result.queryTerms.includes(rarest) ? 1 : 0.5),
        };
      })
      .sort(
        (a, b) =>
          Number(b.isNamed) - Number(a.isNamed) ||
          order[a.entry.kind] - order[b.entry.kind] ||
          b.score - a.score,
      );
    const counts = new Map<string, number>();
    const meant = entries.filter(
      ({ title, aliases }) =>
        aliases && [title, ...aliases].some((name) => stemsOf(name).join(" ") === asked),
    );
    const found = ranked
      .filter(({ entry, score, isNamed, hasAllWords }) => {
        // One word of several says little in code: "split brain" must not find `.split(",")`.
        const isClose = isNamed || score >= ranked[0]!.score / 30 || (hasAllWords && wordCount > 1);
        if (!(entry.kind === "code" ? hasAllWords : isClose)) return false;
        const page = `${entry.kind} ${entry.url.split("#")[0]}`;
        counts.set(page, (counts.get(page) ?? 0) + 1);
        return counts.get(page)! <= mostOfPage;
      })
      .map(({ entry, result, isNamed, hasAllWords }) => ({
        entry,
        isNamed,
        isPartial: !hasAllWords,
        match: bestText(entry, result),
      }));
    return [
      ...meant.map((entry) => ({ entry, match: null, isNamed: true })),
      ...found.filter(({ entry }) => !meant.includes(entry)),
    ];
  };
}

/**
 * Whether the stems of a question are the title of a page. Several words may also be the part after its colon or, outside lessons
 * and definitions, its beginning: "homework 1", "week 3". A single word from a title more likely means the topic.
 */
function isNamedBy(asked: string, { kind, url, title }: Entry): boolean {
  const isWholePage = !url.includes("#");
  if (!isWholePage && kind !== "page") return false;
  const stems = stemsOf(title).join(" ");
  if (stems === asked) return true;
  if (!asked.includes(" ")) return false;
  if (kind === "page" && stems.startsWith(`${asked} `)) return true;
  return isWholePage && stemsOf(title.replace(/^.*?:/, "")).join(" ") === asked;
}

/** The word of the question that the fewest results contain. It says most about the topic, as `3f` does in "3f + 1 nodes". */
function rarestWord(results: readonly SearchResult[]): string {
  const counts = new Map<string, number>();
  for (const word of results.flatMap(({ queryTerms }) => queryTerms))
    counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts].sort((a, b) => a[1] - b[1])[0]?.[0] ?? "";
}

/** The text with the most different words that match; null if only the title has any. */
function bestText({ texts }: Entry, { terms }: SearchResult): Match | null {
  let best: { match: Match | null; count: number } = { match: null, count: 0 };
  for (const text of texts) {
    const words = wordsOf(text).filter((word) => terms.includes(stemmer(word.text)));
    const count = new Set(words.map((word) => stemmer(word.text))).size;
    if (count > best.count) best = { match: { text, words }, count };
  }
  return best.match;
}
