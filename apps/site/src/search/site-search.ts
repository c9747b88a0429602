/** Makes one list of the results in the course, the guides and the API reference. Their scores are not comparable. */
import { pageUrl } from "./entry.ts";
import { type Found, join, stemsOf } from "./search-entries.ts";

export type Results = Readonly<Record<"course" | "guides" | "names", readonly Found[]>>;

export const maxShown = 10;

/** The list keeps this many places for the part of the site that the reader is not in. */
const reservedPlaces = 2;

/** If guides fit as well as lessons do, they follow this many results. */
const lessonsBeforeGuides = 3;

/** Only this many of the course's best results can be the topic of a question. */
const topicCandidates = 3;

/** Whether a result is a definition or a lesson that has all words of the question, and some of them in its title. */
function isTopic({ entry, stems, missingWords }: Found): boolean {
  const isWholeText = (entry.kind === "term" || entry.kind === "lesson") && entry.url === pageUrl(entry);
  return isWholeText && missingWords === 0 && stemsOf(entry.title).some((stem) => stems.includes(stem));
}

/**
 * The order below `/docs/`. A page of the course leads only if the question names it, and it is numbered or no guide fits.
 * A topic of the course follows the best guide that fits.
 */
export function guidesFirst({ course, guides, names }: Results): readonly Found[] {
  const fitting = guides.filter(({ missingWords }) => missingWords === 0);
  const named = course.filter(
    ({ entry, isNamed }) => isNamed && (/\d/.test(entry.title) || fitting.length === 0),
  );
  const reserved = [...names.filter(({ isNamed }) => isNamed), ...course.slice(0, reservedPlaces)];
  const topics = course.slice(0, topicCandidates).filter(isTopic).slice(0, reservedPlaces);
  const leading = join(named, topics.length > 0 ? fitting.slice(0, 1) : [], topics, guides);
  return join(leading.slice(0, maxShown - reserved.length), reserved, leading, names, course);
}

/** The order elsewhere. Lessons and definitions lead, unless a guide has more words of the question. Code follows the guides. */
export function courseFirst({ course, guides, names }: Results): readonly Found[] {
  const texts = course.filter(
    ({ entry, isNamed }) => isNamed || entry.kind === "term" || entry.kind === "lesson",
  );
  const fewestMissing = (count: number) =>
    Math.min(...texts.slice(0, count).map(({ missingWords }) => missingWords));
  const fitting = guides
    .slice(0, reservedPlaces)
    .filter(({ missingWords }) => missingWords <= fewestMissing(lessonsBeforeGuides));
  const better = fitting.filter(({ missingWords }) => missingWords < fewestMissing(maxShown));
  const exact = names.filter(({ isNamed }) => isNamed);
  if (better.length > 0) return join(exact, fitting, course, guides, names);
  const leading = texts.slice(0, fitting.length > 0 ? lessonsBeforeGuides : maxShown - exact.length);
  return join(leading, exact, fitting, course, guides, names);
}
