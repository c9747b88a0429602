/** Takes the works that a course cites from its collection. */
import { withYears, type Work } from "../bibliography/bibliography.ts";
import type { References } from "./references.ts";
import type { Course, LessonIR, LessonProblem } from "../model/ir.ts";
import type { Words } from "../bibliography/publication.ts";
import { type Loaded, readablePart } from "../diagnostics/problem.ts";
import { possibleKeys } from "../bibliography/citation-syntax.ts";

type Citing = Partial<Pick<LessonIR, "mentions">>;

function foundIn(
  { collection, definitions, furtherReading }: References,
  { syllabus }: Course,
  texts: readonly Citing[],
) {
  if (collection === undefined) return [];
  const ids = new Set([
    ...texts.flatMap(({ mentions = [] }) =>
      mentions.flatMap(({ element, id }) => (element === "Cite" ? id : [])),
    ),
    ...definitions.flatMap(({ source }) => source ?? []),
    ...furtherReading,
    ...(syllabus?.weeks ?? []).flatMap(({ paper }) => paper ?? []),
  ]);
  return [...ids].flatMap((id) => collection.find(id) ?? []).filter((found) => found.work !== null);
}

/** The references with the cited works of the collection among their `works`. Only these compete for letters such as "1978a". */
export function withCitedWorks(references: References, course: Course, texts: readonly Citing[]): References {
  const known = new Set(references.works.map(({ id }) => id));
  const cited = foundIn(references, course, texts)
    .map(({ work }) => work)
    .filter(({ id }) => !known.has(id));
  return cited.length === 0
    ? references
    : { ...references, works: withYears([...references.works, ...cited]) };
}

/** The warnings about the whole collection, and about the details of cited works. */
export const collectionWarnings = (
  references: References,
  course: Course,
  texts: readonly Citing[],
): LessonProblem[] => [
  ...(references.collection?.warnings ?? []),
  ...foundIn(references, course, texts).flatMap(({ warnings }) => warnings),
];

/** The ids that a course can cite. */
export const workIds = ({ works, collection }: References): string[] => [
  ...works.map(({ id }) => id),
  ...(collection?.ids ?? []),
];

/** The work with an id; null if its entry is broken, and undefined if there is none. */
export const findWork = ({ works, collection }: References, id: string): Work | null | undefined =>
  works.find((work) => work.id === id) ?? collection?.find(id)?.work;

/** The error for a citation of a broken entry; null for any other id. */
export function brokenWork({ collection }: References, id: string): Words | null {
  const found = collection?.find(id);
  if (found?.work !== null) return null;
  const { file, line, message, hint } = found.problem;
  return { message: `this work cannot be cited: in ${file}:${line}, ${message}`, hint };
}

/** The `citedKeys` for the texts of a lesson; undefined if it needs none, or if the course has no bibliography. */
export async function citedKeysIn(
  texts: readonly string[],
  readReferences: () => Promise<Loaded<References>>,
): Promise<string[] | undefined> {
  const keys = new Set(texts.flatMap(possibleKeys));
  const references = keys.size === 0 ? undefined : readablePart(await readReferences());
  if (!references || workIds(references).length === 0) return undefined;
  return [...keys].filter((id) => findWork(references, id));
}
