import { z } from "zod";
import { readCollection, type Collection } from "../bibliography/collection.ts";
import { readBibliography, type Work } from "./bibliography.ts";
import type { CourseFolder } from "./course-folder.ts";
import { readText } from "./course-texts.ts";
import { readGlossary, type Definition } from "./glossary.ts";
import type { Reading } from "../diagnostics/document.ts";
import { readJson } from "../diagnostics/json.ts";
import { remember } from "../diagnostics/positions.ts";
import type { Loaded } from "../diagnostics/problem.ts";
import { onceForEachText } from "./read-once.ts";
import { readClaims, type RecordedClaim } from "./recorded-claims.ts";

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
export async function readReferences(folder: CourseFolder): Promise<Loaded<References>> {
  const texts = await Promise.all(
    ["bibliography.json", "glossary.json", "claims.json", "further-reading.json"].map((path) =>
      readText(folder, path),
    ),
  );
  const unread = texts.flatMap((text) => (text.ok ? [] : text.problems));
  if (unread.length > 0) return { ok: false, problems: unread };
  const [bibliography, glossary, recorded, list] = texts.map((text) => (text.ok ? text.value : null));
  const works = worksIn(bibliography ?? "{}", folder.nameOf("bibliography.json"));
  const words = wordsIn(glossary ?? "{}", folder.nameOf("glossary.json"));
  const claims = claimsIn(recorded ?? "[]", folder.nameOf("claims.json"));
  const further = readFurtherReading(list ?? "[]", folder.nameOf("further-reading.json"));
  const collection = await readCollection(folder, works.ok ? works.works : []);
  if (!works.ok || !collection.ok || !words.ok || !claims.ok || !further.ok) {
    const parts = [works, collection, words, claims, further];
    return { ok: false, problems: parts.flatMap((part) => (part.ok ? [] : part.problems)) };
  }
  remember(further.value, further.locate);
  return {
    ok: true,
    value: {
      works: works.works,
      ...(collection.value && { collection: collection.value }),
      definitions: words.definitions,
      claims: claims.claims,
      furtherReading: further.value,
    },
  };
}
