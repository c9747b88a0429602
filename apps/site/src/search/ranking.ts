/** The weights of a search. Readers look up topics in a course, but they ask a manual in whole sentences. */
import type { SearchOptions, SearchResult } from "minisearch";
import { type Entry, pageUrl } from "./entry.ts";

export type Hit = {
  readonly entry: Entry;
  readonly result: Pick<SearchResult, "score" | "terms" | "queryTerms">;
};

export type Ranking = {
  readonly options: Pick<SearchOptions, "boost" | "bm25">;
  /** The weights suit only topics, so `findSentence` scores longer questions. */
  readonly isForTopics: boolean;
  /** Gives each score a factor that depends on the other hits. The best hits come first. */
  readonly weigh: (hits: readonly Hit[]) => (hit: Hit) => number;
};

/** Titles name topics. The rarest word of a question says most about its topic, as `3f` does in "3f + 1 nodes". */
export const courseRanking: Ranking = {
  options: { boost: { title: 4, within: 0.5, keywords: 0.5 } },
  isForTopics: true,
  weigh(hits) {
    const counts = new Map<string, number>();
    for (const word of hits.flatMap(({ result }) => result.queryTerms))
      counts.set(word, (counts.get(word) ?? 0) + 1);
    const rarest = [...counts].sort((a, b) => a[1] - b[1])[0]?.[0] ?? "";
    return ({ result }) => (result.queryTerms.includes(rarest) ? 1 : 0.5);
  },
};

/** Only the best sections count for their page, so that a long page has no advantage. */
export const countedSections = 3;

/**
 * A sentence has words that occur in a heading or a text by chance. So repeated words count more here, and a section gains if
 * other sections of its guide match too.
 */
export const guideRanking: Ranking = {
  options: { boost: { title: 0.5 }, bm25: { k: 2, b: 0.75, d: 0 } },
  isForTopics: false,
  weigh(hits) {
    const scores = new Map<string, number[]>();
    for (const { entry, result } of hits) {
      const best = scores.get(pageUrl(entry)) ?? [];
      if (best.length < countedSections) scores.set(pageUrl(entry), [...best, result.score]);
    }
    return ({ entry, result }) => {
      const guideScore = scores.get(pageUrl(entry))!.reduce((sum, score) => sum + score);
      // MiniSearch multiplies a score by the number of matching words, which favors common words.
      return Math.sqrt(guideScore) / result.queryTerms.length ** 0.75;
    };
  },
};
