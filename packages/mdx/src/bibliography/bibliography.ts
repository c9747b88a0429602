/** Reads `content/bibliography.json`, the works that the course cites. */
import { listed } from "@lightcone/base";
import { z } from "zod";
import type { LessonProblem } from "../model/ir.ts";
import { readJson } from "../diagnostics/json.ts";
import { entriesById } from "../diagnostics/entries-by-id.ts";
import { remember } from "../diagnostics/positions.ts";
import { inFileOrder } from "../diagnostics/problem.ts";

export type Work = {
  /** The id in `<Cite id="..." />`: `flp85`. */
  readonly id: string;
  /** Full names, in the order of the publication. The last one may be "others". */
  readonly authors: readonly string[];
  /** Present if the names are those of its editors. */
  readonly isEdited?: true;
  readonly title: string;
  /** Present if the title has a formula. */
  readonly titleHtml?: string | undefined;
  /** The journal or conference, with volume and number; empty if it is unknown. */
  readonly venue: string;
  /** 0 if it is unknown. */
  readonly year: number;
  /** The address of its DOI, or another address; null if neither is known. */
  readonly link: string | null;
  /** The names before the year in a citation: "Fischer, Lynch and Paterson". */
  readonly by: string;
  /** The same names one by one, if there are several. The last one may be "others". */
  readonly citedNames?: readonly string[];
  /** The year, with a letter if the same names have several works in that year: "1978a". */
  readonly when: string;
};

const text = (hint: string) => z.string({ error: hint }).min(1, { error: hint });
const authors = 'Write `"authors": ["Leslie Lamport"]`, full names, in the order of the publication.';
const id = "Write the id in lower-case letters and numbers: `flp85`, or `dean-barroso-2013`.";

const work = z.strictObject(
  {
    authors: z.array(text(authors), { error: authors }).min(1, { error: authors }),
    title: text('Write `"title"` as it is printed.'),
    venue: text('Write `"venue"`: the journal or the conference, with volume and number.'),
    year: z.int({ error: 'Write `"year"` as a number with four digits.' }).min(1900).max(2100),
    doi: text('Write `"doi"` without an address before it: it begins with 10.')
      .regex(/^10\.\d{4,}\/\S+$/, {
        error: "Write the DOI without an address before it: it begins with `10.`.",
      })
      .optional(),
    url: text('Write `"url"` with https://.')
      .regex(/^https?:\/\/\S+$/, { error: 'Write `"url"` with https://.' })
      .optional(),
    label: text('Write `"label"`, the text of a citation if it is not the family names.').optional(),
  },
  { error: "Write `{ authors, title, venue, year }`, and `doi` or `url` if there is one." },
);
/** @internal The package has no types of zod. */
export const bibliographySchema = entriesById(work, {
  id,
  whole:
    "Write one object: each key an id, each value a work. If this file is CSL JSON, rename it to bibliography.csl.json.",
});

export type BibliographyReading =
  | { readonly ok: true; readonly works: readonly Work[] }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

/** Reads the bibliography from the text of its file. */
export function readBibliography(json: string, file: string): BibliographyReading {
  const reading = readJson(json, bibliographySchema, { file, name: "the bibliography" });
  if (!reading.ok) return { ok: false, problems: inFileOrder(reading.problems) };
  const works = Object.entries(reading.value).map(([id, { doi, url, label, ...entry }]) => ({
    ...entry,
    id,
    link: doi === undefined ? (url ?? null) : `https://doi.org/${doi}`,
    ...(label === undefined ? authorsInShort(entry.authors.map(familyName)) : { by: label }),
  }));
  const dated = withYears(works);
  for (const each of dated) remember(each, (path) => reading.locate([each.id, ...path]));
  return { ok: true, works: dated };
}

/** "Lynch"; "van Steen": a particle in lower case belongs to the name. */
function familyName(name: string): string {
  const words = name.split(/\s+/);
  const particle = words.findIndex((word, place) => place > 0 && /^\p{Ll}/u.test(word));
  return words.slice(particle < 0 ? -1 : particle).join(" ");
}

/** Up to three names. If there are more, only the first one is listed. */
export function authorsInShort(names: readonly string[]): Pick<Work, "by" | "citedNames"> {
  const citedNames = names.length > 3 ? [names[0]!, "others"] : names;
  return { by: listed(citedNames), ...(names.length > 1 && { citedNames }) };
}

type Undated = Omit<Work, "when">;

const titleKey = ({ title }: Undated) => title.toLowerCase().replace(/[\p{P}\s]/gu, "");
const doiOf = ({ link }: Undated) =>
  /^https?:\/\/(?:dx\.)?doi\.org\/(.+)/.exec(link ?? "")?.[1]!.toLowerCase();

/** A paper and its journal version may share a title, and so may undated or anonymous web pages. */
function areDistinct(one: Undated, other: Undated): boolean {
  if (doiOf(one) && doiOf(other)) return doiOf(one) !== doiOf(other);
  const isWebPage = one.year === 0 || one.authors.length === 0;
  return isWebPage && one.link !== null && other.link !== null && one.link !== other.link;
}

/** Numbers the works among entries with the same names and year. Entries for the same work get the same number. */
function numbersOf(entries: readonly Undated[]): { numbers: Map<Undated, number>; count: number } {
  const byDoi = Map.groupBy(entries, doiOf);
  const byTitle = Map.groupBy(entries, titleKey);
  const works: Undated[][] = [];
  const numbers = new Map<Undated, number>();
  for (const entry of entries) {
    const doi = doiOf(entry);
    const similar = [...(doi ? byDoi.get(doi)! : []), ...byTitle.get(titleKey(entry))!];
    const number =
      similar
        .flatMap((other) => numbers.get(other) ?? [])
        .find((earlier) => !works[earlier]!.some((other) => areDistinct(entry, other))) ?? works.length;
    (works[number] ??= []).push(entry);
    numbers.set(entry, number);
  }
  return { numbers, count: works.length };
}

/** Afterward, two entries have the same `by` and `when` only if they describe the same work. */
export function withYears(works: readonly Undated[]): Work[] {
  const keyOf = ({ by, year }: Undated) => `${year} ${by}`;
  const alike = new Map([...Map.groupBy(works, keyOf)].map(([key, group]) => [key, numbersOf(group)]));
  return works.map((each) => {
    const { numbers, count } = alike.get(keyOf(each))!;
    const letters = count === 1 ? "" : lettersFor(numbers.get(each)!);
    return { ...each, when: each.year === 0 ? `n.d.${letters && `-${letters}`}` : `${each.year}${letters}` };
  });
}

/** "a" to "z", and then "aa". */
const lettersFor = (place: number): string =>
  (place < 26 ? "" : lettersFor(Math.floor(place / 26) - 1)) + String.fromCharCode(97 + (place % 26));

/** Works in the order of a list of references: by their authors, then by year. */
export function inListOrder(works: readonly Work[]): Work[] {
  const key = ({ by, when, title }: Work) => `${by.toLowerCase()} ${when} ${title}`;
  return [...works].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}
