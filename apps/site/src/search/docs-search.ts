/** Finds names and pages of `/docs/`. Names must match letter by letter, so they need no index. */
import type { ReferenceNames } from "@lightcone/components/reference";
import { stemmer } from "stemmer";
import type { Entry } from "./entry.ts";
import type { Found } from "./search-entries.ts";
import { topicOf, wordsOf } from "./words.ts";

/**
 * `exact`: the question is the name or the title. `guides`: a guide or one of its sections is about all its words. `others`: it is
 * the beginning of a name, or fits more pages.
 */
export type DocsResults = Readonly<Record<"exact" | "guides" | "others", readonly Found[]>>;

/** A page or a section, with the stems of its title and of other words that describe it. */
type Page = { readonly entry: Entry; readonly stems: readonly string[]; readonly about: readonly string[] };

/** Many protocols have a `State` or a `timeoutMs`. */
const mostExact = 4;
const mostGuides = 2;
const textsBeforeGuides = 3;
const mostOthers = 6;
/** A shorter question is the beginning of too many names. */
const leastLetters = 4;

export function createDocsSearch({ entryPoints, guides }: ReferenceNames, base: string) {
  const entry = (place: string, title: string, within: string, says = ""): Entry => {
    return { kind: "page", url: `${base}/docs/${place}`, title, within, texts: [says] };
  };
  const names = entryPoints
    .flatMap(({ slug, title, names: own }) =>
      own.map(([name, , says]) => ({
        spellings: [name.toLowerCase(), name.toLowerCase().replace(/^.*\./, "")],
        isMember: name.includes("."),
        entry: entry(`${slug}/#${name}`, name, title, says),
      })),
    )
    .sort((a, b) => Number(a.isMember) - Number(b.isMember));
  const stemsOf = (text: string) => wordsOf(text).map((word) => stemmer(word.text));
  const pageOf = (own: Entry, about = "") => ({
    entry: own,
    stems: stemsOf(own.title),
    about: stemsOf(about),
  });
  const guidePages = [
    ...guides.map(({ slug, title, says }) => pageOf(entry(`${slug}/`, title, "Guide", says), says)),
    ...guides.flatMap(({ slug, title, headings }) =>
      headings.map(([id, text, keywords = ""]) =>
        pageOf(entry(`${slug}/#${id}`, text, title), `${title} ${keywords}`),
      ),
    ),
  ];
  const pages = [
    ...guidePages,
    ...entryPoints.map(({ slug, title, says }) => pageOf(entry(`${slug}/`, title, "API reference", says))),
  ];

  return (question: string): DocsResults => {
    const written = question.trim().replace(/\(\)?$/, "");
    const asked = written.toLowerCase();
    const stems = topicOf(question).map((word) => stemmer(word));
    const isSameCase = ({ entry: { title } }: { entry: Entry }) => Number(title === written);
    const exact = [
      ...names
        .filter(({ spellings }) => spellings.includes(asked))
        .sort((a, b) => isSameCase(b) - isSameCase(a)),
      ...pages.filter((page) => page.entry.title.toLowerCase() === asked),
    ];
    const inTitle = (page: Page) => stems.filter((stem) => page.stems.includes(stem)).length;
    const isWholeTitle = (page: Page) => Number(inTitle(page) === page.stems.length);
    const fitting = pages
      .filter((page) => inTitle(page) > 0 && !exact.includes(page))
      .filter((page) => stems.every((stem) => page.stems.includes(stem) || page.about.includes(stem)))
      .sort((a, b) => inTitle(b) - inTitle(a) || isWholeTitle(b) - isWholeTitle(a));
    const best = fitting.filter((page) => guidePages.includes(page)).slice(0, mostGuides);
    const others = [
      ...fitting.filter((page) => !best.includes(page)),
      ...names.filter(
        ({ spellings }) => asked.length >= leastLetters && spellings.some((each) => each.startsWith(asked)),
      ),
    ].filter((each) => !exact.includes(each));
    const found = (each: { entry: Entry }): Found => ({ entry: each.entry, match: null });
    return {
      exact: exact.slice(0, mostExact).map(found),
      guides: best.map(found),
      others: others.slice(0, mostOthers).map(found),
    };
  };
}

/**
 * Lessons and definitions stay first, but exact matches and guides are among the first `shown` results, and before the code of cells.
 * A guide has all words of the question, so it comes before any text that lacks some.
 */
export function withDocs(
  course: readonly Found[],
  { exact, guides, others }: DocsResults,
  shown: number,
): readonly Found[] {
  const texts = course.filter(
    ({ entry, isNamed }) => isNamed || entry.kind === "term" || entry.kind === "lesson",
  );
  const best = texts.slice(0, guides.length > 0 ? textsBeforeGuides : shown - exact.length);
  const partial = best.findIndex(({ isPartial }) => isPartial);
  const first = partial === -1 ? best : best.slice(0, partial);
  return [...first, ...exact, ...guides, ...course.slice(first.length), ...others];
}
