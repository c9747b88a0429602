/**
 * Scores the course for a whole sentence, such as the symptom of a bug. Some of its words occur in a heading by chance, and the others
 * are spread over a lesson. So headings count little, and a section gains from the rest of its page.
 */
import type { SearchOptions } from "minisearch";
import { type Entry, pageUrl } from "./entry.ts";
import { countNear } from "./nearness.ts";
import { countedSections, type Hit } from "./ranking.ts";
import { synonymsOf } from "./synonyms.ts";

/** A question with fewer words of substance names a topic. */
export const minSentenceWords = 4;

/** These words tell the story of a symptom. Some are rare in lessons, but none says what the symptom is about. */
const fillers = new Set(
  `after again also although always another because both even ever getting keep keeps right seem seems show shows
  sometimes still suddenly think thinks though very`.split(/\s+/),
);

/** The words of a sentence without its fillers. A sentence that has no others keeps them. */
export function dropFillers(words: readonly string[]): readonly string[] {
  const kept = words.filter((word) => !fillers.has(word));
  return kept.length > 0 ? kept : words;
}

const options = { boost: { title: 0.5, within: 0.5, keywords: 0.5 }, bm25: { k: 2, b: 0.75, d: 0 } };

/** A definition has no other sections to gain from. An exercise poses a problem in a symptom's words, but does not explain it. */
const definitionWeight = 1.2;
const exerciseWeight = 0.5;

/** Only this many of the best hits gain from the nearness of their words, because that takes a pass over their texts. */
const maxCompared = 50;

type Index = {
  readonly size: number;
  readonly find: (stems: readonly string[], options: SearchOptions) => readonly Hit[];
  readonly proseOf: (entry: Entry) => readonly string[];
};

export function findSentence(stems: readonly string[], index: Index): Hit[] {
  const asked = new Map([
    ...stems.flatMap((stem) => synonymsOf(stem).map((synonym) => [synonym, stem] as const)),
    ...stems.map((stem) => [stem, stem] as const),
  ]);
  const nearShare = ({ entry }: Hit) => countNear(index.proseOf(entry), asked) / stems.length;
  return combineWords(stems.map((stem) => findWord(stem, index)))
    .map((hit) => scale(hit, weightOf(hit.entry)))
    .sort(byScore)
    .map((hit, rank) => (rank < maxCompared ? scale(hit, 1 + nearShare(hit) ** 2) : hit));
}

/** Makes one hit for each entry, from its own scores and those of its page. */
function combineWords(hitsOfWords: readonly (readonly Hit[])[]): Hit[] {
  const counted = hitsOfWords
    .map((hits) => hits.filter(({ entry }) => entry.kind !== "code"))
    .flatMap((hits) => [...groupByPage(hits).values()])
    .flatMap((hits) => hits.slice(0, countedSections));
  const pages = groupByPage(counted);
  return [...Map.groupBy(hitsOfWords.flat(), ({ entry }) => entry)].map(([entry, hits]) => ({
    entry,
    result: {
      score: Math.sqrt(sumScores(hits) * sumScores(pages.get(pageUrl(entry)) ?? hits)),
      terms: hits.flatMap(({ result }) => result.terms),
      queryTerms: hits.flatMap(({ result }) => result.queryTerms),
    },
  }));
}

/**
 * The hits of a word or its synonyms, with the best first. An entry counts once, however many of them it has.
 * A common word repeats in a section and in all sections of its page, so its rarity must count more than it does in BM25.
 */
function findWord(stem: string, { size, find }: Index): Hit[] {
  const hits = [stem, ...synonymsOf(stem)].flatMap((each) => find([each], options)).sort(byScore);
  const entries = Map.groupBy(hits, ({ entry }) => entry);
  const rarity = Math.log(1 + size / entries.size);
  return [...entries.values()].map(([best]) => scale(best!, rarity));
}

function weightOf({ kind, isExercise }: Entry): number {
  if (kind === "term") return definitionWeight;
  return isExercise ? exerciseWeight : 1;
}

const scale = ({ entry, result: { score, terms, queryTerms } }: Hit, factor: number): Hit => ({
  entry,
  result: { score: score * factor, terms, queryTerms },
});

const byScore = (a: Hit, b: Hit) => b.result.score - a.result.score;

const groupByPage = (hits: readonly Hit[]) => Map.groupBy(hits, ({ entry }) => pageUrl(entry));

const sumScores = (hits: readonly Hit[]) => hits.reduce((sum, { result }) => sum + result.score, 0);
