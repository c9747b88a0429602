/** Adds the works, terms and claims of reused lessons to those of a course. If both use an id differently, ours gets a prefix. */
import { isDeepStrictEqual } from "node:util";
import { findWork } from "../references/cited-works.ts";
import { withYears } from "../bibliography/bibliography.ts";
import { inGlossaryOrder } from "../references/glossary.ts";
import type { Element } from "../model/ir.ts";
import type { References } from "../references/references.ts";
import { prefix } from "../model/reuse.ts";

export type BothReferences = { readonly own: References; readonly builtIn: References };

const mention = /(<(Cite|Term|Claim)\b[^<>]*?\sid\s*=\s*["'])([^"']+)/g;
/** A citation may list several. */
const oneId = /[^,\s][^,]*?(?=\s*(?:,|$))/g;

const find = <Entry extends { readonly id: string }>(entries: readonly Entry[], id: string) =>
  entries.find((entry) => entry.id === id);

/** The fields in which two entries must agree to be the same; undefined for an unknown id. */
const identityOf: Record<Element, (references: References, id: string) => unknown> = {
  Cite(references, id) {
    const work = findWork(references, id);
    return work && [work.title.toLowerCase(), work.year];
  },
  Term({ definitions }, id) {
    const entry = find(definitions, id);
    return entry && [entry.term, entry.definition];
  },
  Claim: ({ claims }, id) => find(claims, id),
};

function freeId({ own, builtIn }: BothReferences, element: Element, id: string): string {
  const theirs = identityOf[element](own, id);
  return theirs === undefined || isDeepStrictEqual(theirs, identityOf[element](builtIn, id))
    ? id
    : prefix + id;
}

/** Gives the mentions in a built-in text the ids that they have in this course. */
export const adaptMentions = (text: string, both: BothReferences): string =>
  text.replace(
    mention,
    (_, tag: string, element: Element, ids: string) =>
      tag + ids.replace(oneId, (id) => freeId(both, element, id)),
  );

/** The course's own references, and the built-in ones that these adapted texts mention or that are among the `papers`. */
export function mergeReferences(
  both: BothReferences,
  texts: readonly string[],
  papers: readonly string[],
): References {
  const { own, builtIn } = both;
  const wanted = { Cite: new Set(papers), Term: new Set<string>(), Claim: new Set<string>() };
  for (const text of texts)
    for (const [, , element, ids] of text.matchAll(mention))
      for (const [id] of ids!.matchAll(oneId)) wanted[element as Element].add(id);
  const taken = <Entry extends { readonly id: string }>(element: Element, entries: readonly Entry[]) =>
    entries.flatMap((entry) =>
      [entry.id, prefix + entry.id]
        .filter((id) => wanted[element].has(id) && identityOf[element](own, id) === undefined)
        .map((id) => ({ ...entry, id })),
    );
  const definitions = taken("Term", builtIn.definitions).map((entry) => ({
    ...entry,
    language: "en",
    source: entry.source && freeId(both, "Cite", entry.source),
  }));
  for (const { source } of definitions) if (source !== null) wanted.Cite.add(source);
  return {
    ...own,
    works: withYears([...own.works, ...taken("Cite", builtIn.works)]),
    definitions: inGlossaryOrder([...own.definitions, ...definitions]),
    claims: [...own.claims, ...taken("Claim", builtIn.claims)],
  };
}
