/** What the search finds. `/search.json` and `/docs/search.json` are lists of entries. */
export type Entry = {
  readonly kind: "term" | "lesson" | "guide" | "claim" | "page" | "code";
  /** The address, with the folder in which the site is served. */
  readonly url: string;
  readonly title: string;
  /** What contains it: the lesson or guide of a section, the part of a lesson, or the name of a page. */
  readonly within: string;
  /** Paragraphs, with `gap` at each place where the page shows something other than this text. */
  readonly texts: readonly string[];
  /** More words that find the entry, although the page does not show them. */
  readonly keywords?: string;
  /** Searches that mean this entry, so that it comes first. */
  readonly aliases?: readonly string[] | undefined;
  /** For a term, the address of the section that introduces it. */
  readonly introduction?: string | undefined;
  /** An exercise or a drill of a lesson. */
  readonly isExercise?: true;
  /** A factor for its score; 1 if it is missing. */
  readonly weight?: number;
  /** English if it is missing. */
  readonly language?: string | undefined;
};

/** The same character as in `passagesOf`. */
export const gap = "\uE000";

export const pageUrl = ({ url }: Entry): string => url.replace(/#.*/, "");
