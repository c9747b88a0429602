/** Reads `content/glossary.json`, the terms of the field. */
import { z } from "zod";
import type { LessonProblem } from "../model/ir.ts";
import { readJson } from "../diagnostics/json.ts";
import { entriesById } from "../diagnostics/entries-by-id.ts";
import { remember } from "../diagnostics/positions.ts";
import { inFileOrder } from "../diagnostics/problem.ts";

export type Definition = {
  /** The id in `<Term id="..." />`: `bivalent`. */
  readonly id: string;
  /** The term in the form that it has in a sentence: "bivalent". */
  readonly term: string;
  /** One or two sentences. */
  readonly definition: string;
  /** The id of the work that the definition follows; null for common knowledge. */
  readonly source: string | null;
  /** English if it is missing. */
  readonly language?: string | undefined;
};

const text = (hint: string) => z.string({ error: hint }).min(1, { error: hint });
const definition = z.strictObject(
  {
    term: text('Write `"term"`, the term in the form that it has in a sentence.'),
    definition: text('Write `"definition"`, one or two sentences of plain text.').regex(/\.\s*$/, {
      error: "End the definition with a period.",
    }),
    source: text('Write `"source"`, the id of a work of the bibliography.').optional(),
  },
  { error: "Write `{ term, definition }`, and `source` if the definition follows a work." },
);
const id = "Write the id in lower-case words joined by hyphens: `happens-before`.";
/** @internal The package has no types of zod. */
export const glossarySchema = entriesById(definition, {
  id,
  whole: "Write one object: each key an id, each value `{ term, definition }`.",
});

export type GlossaryReading =
  | { readonly ok: true; readonly definitions: readonly Definition[] }
  | { readonly ok: false; readonly problems: readonly LessonProblem[] };

/** Reads the glossary from the text of its file. The definitions are in alphabetical order. */
export function readGlossary(json: string, file: string): GlossaryReading {
  const reading = readJson(json, glossarySchema, { file, name: "the glossary" });
  if (!reading.ok) return { ok: false, problems: inFileOrder(reading.problems) };
  const definitions = Object.entries(reading.value).map(([id, { source = null, ...entry }]) => ({
    ...entry,
    id,
    source,
  }));
  for (const each of definitions) remember(each, (path) => reading.locate([each.id, ...path]));
  return { ok: true, definitions: inGlossaryOrder(definitions) };
}

export function inGlossaryOrder(definitions: readonly Definition[]): Definition[] {
  const key = ({ term }: Definition) => term.toLowerCase();
  return [...definitions].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}
