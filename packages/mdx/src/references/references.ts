import { isRecord } from "@lightcone/base";
import { z } from "zod";
import { readCollection, type Collection } from "../bibliography/collection.ts";
import { readBibliography, type Work } from "../bibliography/bibliography.ts";
import type { CourseFolder } from "../files/course-folder.ts";
import { readText } from "../files/course-texts.ts";
import { readGlossary, type Definition } from "./glossary.ts";
import type { Reading } from "../diagnostics/document.ts";
import { readJson, syntaxProblem } from "../diagnostics/json.ts";
import { remember } from "../diagnostics/positions.ts";
import { readablePart, readingProblems, type Salvageable, withProblems } from "../diagnostics/problem.ts";
import { onceForEachText } from "../files/read-once.ts";
import { readClaims, type RecordedClaim } from "./recorded-claims.ts";
import type { Element } from "../model/ir.ts";
import { toKebabCase } from "../syntax/names.ts";

/** Everything that a lesson can refer to by an id. */
export type References = {
  /** Those of `bibliography.json`. `loadWhole` adds the works of the collection that the course cites. */
  readonly works: readonly Work[];
  /** Missing if the course has no BibTeX or CSL file. */
  readonly collection?: Collection;
  readonly definitions: readonly Definition[];
  readonly claims: readonly RecordedClaim[];
  /** The ids of works that are in the bibliography although no lesson cites them. */
  readonly furtherReading: readonly string[];
  /** @internal In the `partial` of files with mistakes, the elements for which not all ids are known. */
  readonly unread?: readonly Element[];
};

const hint = 'Write a list of ids from the bibliography: `["flp85"]`.';
const ids = z.array(z.string({ error: hint }), { error: hint });
/** A list cannot have `$schema`, so it may be in an object. */
const idsInObject = z.strictObject({
  $schema: z.string({ error: "Write the address of the schema." }).optional(),
  works: ids,
});
/** @internal The package has no types of zod. */
export const furtherReadingSchema = z.union([ids, idsInObject]);

function readFurtherReading(json: string, file: string): Reading<string[]> {
  const source = { file, name: "the further reading" };
  if (!json.trimStart().startsWith("{")) return readJson(json, ids, source);
  const reading = readJson(json, idsInObject, source);
  if (!reading.ok) return reading;
  return { ok: true, value: reading.value.works, locate: (path) => reading.locate(["works", ...path]) };
}

const worksIn = onceForEachText(readBibliography);
const wordsIn = onceForEachText(readGlossary);
const claimsIn = onceForEachText(readClaims);

/** Reads the files of references in a course. A file that does not exist counts as an empty one. */
export async function readReferences(folder: CourseFolder): Promise<Salvageable<References>> {
  const texts = await Promise.all(
    ["bibliography.json", "glossary.json", "claims.json", "further-reading.json"].map((path) =>
      readText(folder, path),
    ),
  );
  const [bibliography, glossary, recorded, list] = texts.map(readablePart); // undefined if it is not text
  const works = worksIn(bibliography ?? "{}", folder.nameOf("bibliography.json"));
  const words = wordsIn(glossary ?? "{}", folder.nameOf("glossary.json"));
  const claims = claimsIn(recorded ?? "[]", folder.nameOf("claims.json"));
  const further = readFurtherReading(list ?? "[]", folder.nameOf("further-reading.json"));
  const collection = await readCollection(folder, works.ok ? works.works : []);
  if (further.ok) remember(further.value, further.locate);
  const workIds = works.ok ? [] : writtenIds(bibliography);
  const termIds = words.ok ? [] : writtenIds(glossary);
  const unread: Element[] = [];
  if (bibliography === undefined || workIds === null || !collection.ok) unread.push("Cite");
  if (glossary === undefined || termIds === null) unread.push("Term");
  if (recorded === undefined || !claims.ok) unread.push("Claim");
  const references = {
    works: works.ok ? works.works : (workIds ?? []).map(blankWork),
    ...(collection.ok && collection.value && { collection: collection.value }),
    definitions: words.ok ? words.definitions : (termIds ?? []).map(blankDefinition),
    claims: claims.ok ? claims.claims : [],
    furtherReading: further.ok ? further.value : [],
    ...(unread.length > 0 && { unread }),
  };
  const problems = [works, collection, words, claims, further].flatMap((part) =>
    part.ok ? [] : part.problems,
  );
  return withProblems(references, [...readingProblems(...texts), ...problems]);
}

/** The ids in a file with mistakes, each also in its correct form; null if they cannot be found. */
function writtenIds(json: string | null | undefined): string[] | null {
  if (!json || syntaxProblem(json, "") !== null) return null;
  const entries: unknown = JSON.parse(json);
  return isRecord(entries) && !Array.isArray(entries)
    ? [...new Set(Object.keys(entries).flatMap((id) => [id, toKebabCase(id)]))]
    : null;
}

const blankWork = (id: string): Work => ({
  id,
  authors: [],
  title: id,
  venue: "",
  year: 0,
  link: null,
  by: id,
  when: "",
});

const blankDefinition = (id: string): Definition => ({ id, term: id, definition: "", source: null });
