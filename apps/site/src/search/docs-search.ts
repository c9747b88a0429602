/** Finds names and pages of `/docs/`. Names must match letter by letter, so they need no index. */
import type { ReferenceNames } from "@lightcone/components/reference";
import { stemmer } from "stemmer";
import type { Entry } from "./entry.ts";
import type { Found } from "./search-entries.ts";
import { topicOf, wordsOf } from "./words.ts";

/** `exact`: the question is the name or the title. `others`: it is the beginning of a name, or its words are in a title. */
export type DocsResults = { readonly exact: readonly Found[]; readonly others: readonly Found[] };

/** Many protocols have a `State` or a `timeoutMs`. */
const mostExact = 4;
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
  const pages = [
    ...guides.map(({ slug, title, says }) => entry(`${slug}/`, title, "Guide", says)),
    ...entryPoints.map(({ slug, title, says }) => entry(`${slug}/`, title, "API reference", says)),
    ...guides.flatMap(({ slug, title, headings }) =>
      headings.map(([id, text]) => entry(`${slug}/#${id}`, text, title)),
    ),
  ].map((page) => ({ entry: page, stems: wordsOf(page.title).map(({ text }) => stemmer(text)) }));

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
    const others = [
      ...pages.filter((page) => stems.length > 0 && stems.every((stem) => page.stems.includes(stem))),
      ...names.filter(
        ({ spellings }) => asked.length >= leastLetters && spellings.some((each) => each.startsWith(asked)),
      ),
    ].filter((each) => !exact.includes(each));
    const found = (each: { entry: Entry }): Found => ({ entry: each.entry, match: null });
    return { exact: exact.slice(0, mostExact).map(found), others: others.slice(0, mostOthers).map(found) };
  };
}

/** Lessons and definitions stay first, but the exact matches are among the first `shown` results, and before the code of cells. */
export function withDocs(
  course: readonly Found[],
  { exact, others }: DocsResults,
  shown: number,
): readonly Found[] {
  const texts = course.filter(({ entry }) => entry.kind === "term" || entry.kind === "lesson");
  const first = texts.slice(0, shown - exact.length);
  return [...first, ...exact, ...course.slice(first.length), ...others];
}
