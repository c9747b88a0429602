import { escapeId } from "@lightcone/base";
import type { Work } from "../course/bibliography.ts";
import type { Definition } from "../course/glossary.ts";

/** What the elements in a question refer to, by its id. */
export type Mentioned = {
  readonly works: ReadonlyMap<string, Pick<Work, "by" | "when">>;
  readonly definitions: ReadonlyMap<string, Pick<Definition, "term">>;
};

/**
 * The Markdown of a question with text in place of `<Cite>`, `<Term>` and `<Claim>`. A question is HTML, not MDX, so these elements
 * would disappear. A citation links to the references of the lesson.
 */
export function mentionsAsText(markdown: string, { works, definitions }: Mentioned): string {
  return markdown
    .replace(/<Cite\s([^>]*)\/>/g, (_, attributes: string) => {
      const id = valueOf(attributes, "id");
      const work = works.get(id);
      if (work === undefined) return "";
      const at = valueOf(attributes, "at");
      const when = at === "" ? work.when : `${work.when}, ${at}`;
      const by = work.by.replace(/[\\[\]*_$<`{~]/g, "\\$&");
      const text = /\binText\b/.test(attributes) ? `${by} (${when})` : `(${by} ${when})`;
      return `[${text}](#reference-${escapeId(id)})`;
    })
    .replace(
      /<Term\s([^>]*)\/>/g,
      (_, attributes: string) => definitions.get(valueOf(attributes, "id"))?.term ?? "",
    )
    .replace(/<\/?(?:Term|Claim)\b[^>]*>/g, "");
}

const valueOf = (attributes: string, name: string) =>
  new RegExp(`(?:^|\\s)${name}\\s*=\\s*(["'])([^]*?)\\1`).exec(attributes)?.[2] ?? "";
