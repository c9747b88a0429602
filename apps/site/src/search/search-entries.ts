/**
 * Finds and ranks entries in the page. MiniSearch does the search, because it is small and knows beginnings of words.
 */
import MiniSearch, { type SearchOptions } from "minisearch";
import { stemmer } from "stemmer";
import { type Entry, pageUrl } from "./entry.ts";
import { hasPhrase } from "./nearness.ts";
import { courseRanking } from "./ranking.ts";
import { dropFillers, findSentence, minSentenceWords } from "./sentence.ts";
import { synonymsOf } from "./synonyms.ts";
import { Vocabulary } from "./vocabulary.ts";
import { topicOf, wordsOf } from "./words.ts";

export type Found = {
  readonly entry: Entry;
  /** The stems of its words that match. */
  readonly stems: readonly string[];
  /** The question names the entry, by its title or an alias. */
  readonly isNamed: boolean;
  /** How many words of the question the entry lacks. */
  readonly missingWords: number;
  /** All entries of the index in which it was found. */
  readonly among?: readonly Entry[];
};

export type Search = (question: string) => readonly Found[];

/** A page has at most this many results, so that one lesson does not fill the list. For a sentence it has one, because all its sections gain together. */
const mostOfPage = 3;

/** After the pages that a question names, definitions and lessons rank above claims and other pages. The code of cells comes last. */
const weights = { term: 1.2, lesson: 1, guide: 1, claim: 0.3, page: 0.3, code: 0.1 };
const order = { term: 0, lesson: 0, guide: 0, claim: 1, page: 1, code: 2 };

/** Each question is compared with the titles of all its hits. */
const stemCache = new Map<string, string>();

export function stemsOf(text: string): string[] {
  return wordsOf(text).map(({ text: word }) => {
    if (!stemCache.has(word)) stemCache.set(word, stemmer(word));
    return stemCache.get(word)!;
  });
}

/** A word of a question finds at most this many longer words. */
const mostForms = 30;

/** A correction is only a guess: "blog" may not mean "log". */
const correctionWeight = 0.4;

/** A text that has the whole question ranks above the others. Two words name a topic, which a definition may word differently. */
const minPhraseWords = 3;

export function createSearch(entries: readonly Entry[], ranking = courseRanking): Search {
  const vocabulary = new Vocabulary();
  const index = new MiniSearch({
    fields: ["title", "texts", "within", "keywords"],
    tokenize: (stems) => stems.split(" ").filter(Boolean),
    processTerm: (stem) => stem,
  });
  /** The stems of definitions and lessons, in the order of their texts. */
  const prose = new Map<Entry, readonly string[]>();
  for (const [id, entry] of entries.entries()) {
    const fields = indexedFields(entry);
    const title = vocabulary.add(fields.title);
    const texts = vocabulary.add(fields.texts);
    index.add({
      id,
      title: title.join(" "),
      texts: texts.join(" "),
      within: fields.within && vocabulary.add(fields.within).join(" "),
      keywords: fields.keywords && vocabulary.add(fields.keywords).join(" "),
    });
    if (entry.kind === "term" || entry.kind === "lesson") prose.set(entry, title.concat(texts));
  }
  const proseOf = (entry: Entry) => prose.get(entry) ?? [];

  // The stemmer knows only English. In other languages, a word also finds its compounds and its forms with prefixes or endings.
  const isEnglish = entries.every(({ language = "en" }) => /^en\b/i.test(language));
  function formsOf(stem: string): string[] {
    if (isEnglish || stem.length < 3) return [stem];
    const longer = [...vocabulary.stems].filter((word) => word !== stem && word.includes(stem));
    return [...longer.sort((a, b) => a.length - b.length).slice(0, mostForms), stem];
  }

  /** The word that the reader may still be typing. After other words, a known word counts as complete. */
  function unfinishedWord(question: string): string | undefined {
    const words = wordsOf(question);
    const last = words.at(-1);
    if (last?.to !== question.length || last.text.length < 2) return undefined;
    return words.length > 1 && vocabulary.has(last.text) ? undefined : last.text;
  }

  return (question) => {
    const phrase = stemsOf(question);
    const asked = phrase.join(" ");
    const unfinished = unfinishedWord(question);
    const topic = topicOf(question);
    const isSentence = ranking.isForTopics && isEnglish && topic.length >= minSentenceWords;
    const isKnown = (stem: string) => formsOf(stem).length > 1 || (isSentence && synonymsOf(stem).length > 0);
    const stemFor = (word: string) =>
      isKnown(stemmer(word)) ? stemmer(word) : vocabulary.stemFor(word, word === unfinished);
    const stems = [...new Set((isSentence ? dropFillers(topic) : topic).map(stemFor))];
    const written = new Set(topic.map((word) => stemmer(word)));
    const prefix = unfinished && stemFor(unfinished);
    const find = (sought: readonly string[], options: SearchOptions) =>
      index
        .search(question, {
          tokenize: () => [...sought],
          processTerm: formsOf,
          prefix: (stem) => stem === prefix,
          boostTerm: (stem) => (stems.includes(stem) && !written.has(stem) ? correctionWeight : 1),
          ...options,
          boostDocument: (id) => weights[entries[id as number]!.kind] * (entries[id as number]!.weight ?? 1),
        })
        .map((result) => ({ entry: entries[result.id as number]!, result }));
    const hits = isSentence
      ? findSentence(stems, { size: entries.length, find, proseOf })
      : find(stems, ranking.options);
    const weight = isSentence ? () => 1 : ranking.weigh(hits);
    // "what is a quorum" asks for a topic, and not for these words.
    const isPhrase = phrase.length >= minPhraseWords && stems.length > 1;
    const ranked = hits
      .map(({ entry, result }) => {
        const isTitle = stemsOf(entry.title).join(" ") === asked;
        const missingWords = Math.max(0, stems.length - result.queryTerms.length);
        return {
          entry,
          stems: result.terms,
          isNamed: isNamedBy(asked, entry) || (missingWords === 0 && isNumberedIn(asked, entry)),
          missingWords,
          isQuoted: isPhrase && missingWords === 0 && hasPhrase(proseOf(entry), phrase),
          among: entries,
          score: result.score * weight({ entry, result }) * (isTitle ? 4 : 1),
        };
      })
      .sort(
        (a, b) =>
          Number(b.isNamed) - Number(a.isNamed) ||
          order[a.entry.kind] - order[b.entry.kind] ||
          Number(b.isQuoted) - Number(a.isQuoted) ||
          b.score - a.score,
      );
    const counts = new Map<string, number>();
    const meant = entries.filter(
      ({ title, aliases }) =>
        aliases && [title, ...aliases].some((name) => stemsOf(name).join(" ") === asked),
    );
    const found = ranked.filter(({ entry, score, isNamed, missingWords }) => {
      // One word of several says little in code: "split brain" must not find `.split(",")`.
      const isClose = entry.kind !== "code" && score >= ranked[0]!.score / 30;
      if (!isNamed && missingWords > 0 && !isClose) return false;
      const page = `${entry.kind} ${pageUrl(entry)}`;
      counts.set(page, (counts.get(page) ?? 0) + 1);
      return isNamed || counts.get(page)! <= (isSentence ? 1 : mostOfPage);
    });
    return [
      ...meant.map((entry) => ({ entry, stems: [], isNamed: true, missingWords: 0 })),
      ...withIntroduction(found, asked, entries).filter(({ entry }) => !meant.includes(entry)),
    ];
  };
}

/** The lesson that introduces a term follows at most this many results. */
const maxBeforeIntroduction = 3;

/** If the question is a term, this adds the section that introduces it, which may use the word rarely or in another form. */
function withIntroduction(
  found: readonly Found[],
  asked: string,
  entries: readonly Entry[],
): readonly Found[] {
  const leading = found.slice(0, maxBeforeIntroduction);
  const introductions = found
    .filter(({ entry }) => entry.kind === "term" && stemsOf(entry.title).join(" ") === asked)
    .flatMap((term) => {
      const section = entries.find(({ url }) => url === term.entry.introduction);
      if (!section || leading.some(({ entry }) => pageUrl(entry) === pageUrl(section))) return [];
      return [{ ...term, entry: section, isNamed: false }];
    });
  return join(leading, introductions, found);
}

function indexedFields({ kind, title, within, texts, keywords }: Entry) {
  const text = texts.join("\n");
  // The title of a claim is only its id.
  if (kind === "claim") return { title: "", within: "", texts: `${text}\n${title}` };
  // Any word is rare among headings. As a part of the text, where it counts twice, a heading gains little from common words.
  if (kind === "guide") return { title, texts: [title, title, within, text].join("\n") };
  return { title, within: kind === "lesson" ? within : "", texts: text, keywords };
}

/**
 * Whether the stems of a question are the title of a page. Several words may also be the part after its colon or, outside lessons
 * and definitions, its beginning: "homework 1", "week 3". So may the number at its end: "3.1".
 * A single word from a title more likely means the topic.
 */
function isNamedBy(asked: string, { kind, url, title }: Entry): boolean {
  const isWholePage = !url.includes("#");
  if (!isWholePage && kind !== "page") return false;
  const stems = stemsOf(title).join(" ");
  if (stems === asked) return true;
  if (!asked.includes(" ")) return false;
  if (kind === "page" && stems.startsWith(`${asked} `)) return true;
  if (/^[\d ]+$/.test(asked)) return stems.endsWith(` ${asked}`);
  return isWholePage && stemsOf(title.replace(/^.*?:/, "")).join(" ") === asked;
}

/** Whether the stems of a question contain the numbered beginning of a title, as "raft stage 2" does. */
function isNumberedIn(asked: string, { kind, title }: Entry): boolean {
  const label = title.replace(/:.*/, "");
  return kind === "page" && /\d/.test(label) && ` ${asked} `.includes(` ${stemsOf(label).join(" ")} `);
}

/** Joins lists. An entry keeps its first place. */
export const join = (...lists: readonly (readonly Found[])[]): readonly Found[] => [
  ...new Map(lists.flat().map((found) => [found.entry, found])).values(),
];
