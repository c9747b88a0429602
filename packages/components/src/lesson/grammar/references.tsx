import { namesIn, workIn } from "@lightcone/mdx/work-in";
import { type CitationForm, citationParts } from "@lightcone/mdx/citation-text";
import { escapeId, textMessages } from "@lightcone/base";
import type { Work } from "@lightcone/mdx";
import type { ReactNode } from "react";
import { Label } from "../../ui/label.tsx";
import { messagesOf, type Translated } from "../../ui/page/messages.tsx";

/** The id of a work in the list of references. */
const referenceAnchor = (id: string) => `reference-${escapeId(id)}`;

export type CiteProps = Translated & {
  readonly work: Work;
  /** The place in the work, such as "section 3". */
  readonly at?: ReactNode;
  /** Whether the authors are part of the sentence: "Lamport (1978)" instead of "(Lamport 1978)". */
  readonly inText?: boolean | undefined;
  /** The reader of lessons sets this for each work of a list. */
  readonly form?: CitationForm;
};

/** A citation: a link to the lesson's references, with the entry as a card. */
export function Cite({ work, at, inText, form = inText ? "inText" : "whole", translation }: CiteProps) {
  const { id } = work;
  const [name, end] = citationParts(workIn(translation, work), form);
  const start = name + (at === undefined ? "" : ", ");
  return (
    <a className="lc-cite" dir="auto" href={`#${referenceAnchor(id)}`} data-card={referenceAnchor(id)}>
      {typeof at === "object" ? (
        <>
          {start}
          {at}
          {end}
        </>
      ) : (
        `${start}${at ?? ""}${end}`
      )}
    </a>
  );
}

/** The works that a lesson cites, in the given order. A work with several ids has one entry with all their anchors. */
export function References({
  works,
  anchor,
  translation,
}: Translated & { readonly works: readonly Work[]; readonly anchor?: string | undefined }) {
  return (
    <ul className="lc-references" id={anchor} dir="auto">
      {[...Map.groupBy(works, ({ by, when }) => `${when} ${by}`).values()].map((same) => {
        const work = same.find(({ link }) => link !== null) ?? same[0]!;
        const others = same.filter((each) => each !== work);
        return (
          <li key={work.id} id={referenceAnchor(work.id)}>
            {others.reduce(
              (entry, { id }) => (
                <span id={referenceAnchor(id)}>{entry}</span>
              ),
              <WorkEntry work={work} translation={translation} />,
            )}
          </li>
        );
      })}
    </ul>
  );
}

export function WorkEntry({ work, translation }: Translated & { readonly work: Work }) {
  const t = messagesOf(textMessages, translation);
  const { authors, isEdited, title, titleHtml, venue, when, link } = workIn(translation, work);
  const isEnglish = isEdited && t.isMissing("editors");
  const names = namesIn(isEnglish ? undefined : translation, authors);
  const people = `${sentence(isEdited ? t("editors", { names, count: authors.length }) : names)} `;
  const cited = (
    <cite>
      <Label text={title} html={titleHtml} />
    </cite>
  );
  return (
    <>
      {authors.length > 0 && (isEnglish ? <span {...t.english}>{people}</span> : people)}
      {link === null ? cited : <a href={link}>{cited}</a>}
      {`${endOf(title)} ${sentence(venue === "" ? when : `${venue}, ${when}`)}`}
    </>
  );
}

const endOf = (text: string) => (/[.?!]$/.test(text) ? "" : ".");
const sentence = (text: string) => text + endOf(text);
