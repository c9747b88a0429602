import { textMessages } from "@lightcone/base";
import type { Definition } from "@lightcone/mdx";
import type { ReactNode } from "react";
import { messagesOf, type Translated } from "../../ui/page/messages.tsx";

/** The id of a definition in the glossary, and of its card in a lesson. */
export const definitionAnchor = (id: string) => `term-${id}`;

export type TermProps = {
  readonly definition: Definition;
  /** The address of the glossary, with a slash at its end. The page of the term is below it. Null if the site lacks that page. */
  readonly glossary: string | null;
  /** The term in the form that the sentence needs; by default as in the glossary. */
  readonly children?: ReactNode;
};

/** A technical term: a link to its page in the glossary, with the definition as a card. */
export function Term({ definition: { id, term }, glossary, children }: TermProps) {
  const anchor = definitionAnchor(id);
  return (
    <a
      className="lc-term"
      href={glossary === null ? `#${anchor}` : `${glossary}${id}/`}
      data-card={anchor}
      aria-describedby={anchor}
    >
      {children ?? term}
    </a>
  );
}

/** The definitions of a lesson's terms, for their cards. They are also printed. */
export function Definitions({
  definitions,
  translation,
}: Translated & { readonly definitions: readonly Definition[] }) {
  const t = messagesOf(textMessages, translation);
  return (
    <section className="lc-definitions" aria-label={t("terms")} hidden>
      {definitions.map(({ id, term, definition, language }) => (
        <p key={id} lang={language} dir="auto" id={definitionAnchor(id)}>
          <strong>{term}</strong>: {definition}
        </p>
      ))}
    </section>
  );
}
