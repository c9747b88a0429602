/**
 * Scores the course for a whole sentence, such as the symptom of a bug. Some of its words occur in a heading by chance, and the others
 * are spread over a lesson. So headings count little, and a section gains from the rest of its page.
 */
import type { SearchOptions } from "minisearch";
import { pageUrl } from "./entry.ts";
import { countedSections, type Hit } from "./ranking.ts";
import { synonymsOf } from "./synonyms.ts";

/** A question with fewer words of substance names a topic. */
export const minSentenceWords = 4;

const options = { boost: { title: 0.5, within: 0.5, keywords: 0.5 }, bm25: { k: 2, b: 0.75, d: 0 } };

type Find = (stems: readonly string[], options: SearchOptions) => readonly Hit[];

export function findSentence(stems: readonly string[], find: Find): Hit[] {
  const hitsOfWords = stems.map((stem) => findWord(stem, find));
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

/** The hits of a word or its synonyms, with the best first. An entry counts once, however many of them it has. */
function findWord(stem: string, find: Find): Hit[] {
  const hits = [stem, ...synonymsOf(stem)]
    .flatMap((each) => find([each], options))
    .sort((a, b) => b.result.score - a.result.score);
  return [...Map.groupBy(hits, ({ entry }) => entry).values()].map(([best]) => best!);
}

const groupByPage = (hits: readonly Hit[]) => Map.groupBy(hits, ({ entry }) => pageUrl(entry));

const sumScores = (hits: readonly Hit[]) => hits.reduce((sum, { result }) => sum + result.score, 0);
