import type { Translated } from "@lightcone/components/messages";
import { textMessages, type Translation, translator } from "@lightcone/base";
import * as grammar from "@lightcone/components";
import { inListOrder, type Heading, type Mention } from "@lightcone/mdx";
import type { ReactNode } from "react";
import { address } from "./address.ts";
import type { ReferenceData } from "./content.ts";
import { ErrorBoundary } from "@lightcone/components/error-boundary";

type Bound = { readonly id: string; readonly children?: ReactNode };

/** The elements that refer to something by its id, with the data for that id. The loader has checked all ids. */
export const boundTo = (
  { works, definitions, claims, isBorrowed }: ReferenceData,
  translation?: Translation,
) => ({
  Cite: ({ id, ...rest }: Bound & Omit<grammar.CiteProps, "work">) => (
    <grammar.Cite work={works.get(id)!} {...rest} translation={translation} />
  ),
  Term: ({ id, children }: Bound) => (
    <grammar.Term definition={definitions.get(id)!} glossary={isBorrowed ? null : address("/glossary/")}>
      {children}
    </grammar.Term>
  ),
  Claim: ({ id, children }: Bound) => (
    <grammar.Claim claim={claims.get(id)!} claims={isBorrowed ? "" : address("/claims/")}>
      {children}
    </grammar.Claim>
  ),
});

/** The heading for the references of a lesson; null if it has none, or if its text ends with that heading, as Pandoc's often do. */
export function referencesHeading(
  mentions: readonly Mention[],
  headings: readonly Heading[],
  translation?: Translation,
): Heading | null {
  const text = translator(textMessages, translation)("references");
  const isWritten = endsWithReferences(headings, translation);
  if (isWritten || !mentions.some(({ element }) => element === "Cite")) return null;
  return { depth: 2, id: hasAnchor(headings) ? "cited-works" : "references", text };
}

export function endsWithReferences(headings: readonly Heading[], translation?: Translation): boolean {
  const last = headings.at(-1);
  return last?.id === "references" || last?.text === translator(textMessages, translation)("references");
}

const hasAnchor = (headings: readonly Heading[]) => headings.some(({ id }) => id === "references");

/** The part after the text of a lesson: the works that it cites, and the hidden cards for its terms and claims. */
export function LessonReferences({
  mentions,
  headings = [],
  data,
  translation,
}: Translated & { mentions: readonly Mention[]; headings?: readonly Heading[]; data: ReferenceData }) {
  const named = (element: Mention["element"]) => [
    ...new Set(mentions.filter((mention) => mention.element === element).map(({ id }) => id)),
  ];
  const heading = referencesHeading(mentions, headings, translation);
  const works = inListOrder(named("Cite").map((id) => data.works.get(id)!));
  return (
    <>
      {heading && (
        <h2 id={heading.id} lang={translator(textMessages, translation).mark("references").lang}>
          {heading.text}
        </h2>
      )}
      {works.length > 0 && (
        <grammar.References
          anchor={heading || hasAnchor(headings) ? undefined : "references"}
          translation={translation}
          works={works}
        />
      )}
      <grammar.Definitions
        translation={translation}
        definitions={named("Term").map((id) => data.definitions.get(id)!)}
      />
      <grammar.ClaimCards claims={named("Claim").map((id) => data.claims.get(id)!)} />
      <ErrorBoundary>
        <grammar.Cards />
      </ErrorBoundary>
    </>
  );
}
