import { escapeId, type Translation } from "@lightcone/base";
import type { Work } from "../bibliography/bibliography.ts";
import type { Definition } from "../references/glossary.ts";
import { workIn } from "../bibliography/work-in.ts";
import { SKIP, visit } from "unist-util-visit";
import {
  brackets,
  type Citation,
  type Cited,
  idsIn,
  readBrackets,
  readIds,
} from "../bibliography/citation-syntax.ts";
import { citationParts } from "../bibliography/citation-text.ts";
import { isVerbatim } from "../bibliography/citations.ts";
import { parseMarkdown } from "../text/tree.ts";

/** What the elements in a question refer to, by its id. */
export type Mentioned = {
  readonly works: ReadonlyMap<string, Pick<Work, "by" | "when" | "citedNames">>;
  readonly definitions: ReadonlyMap<string, Pick<Definition, "term">>;
};

/**
 * The Markdown of a question with text in place of `<Cite>`, `<Term>` and `<Claim>`. A question is HTML, not MDX, so these elements
 * would disappear. A citation links to the references of the lesson.
 */
export function mentionsAsText(
  markdown: string,
  { works, definitions }: Mentioned,
  translation?: Translation,
): string {
  function linkTo({ id, form, at }: Cited): string {
    const [start, end] = citationParts(workIn(translation, works.get(id)!), form);
    return `[${escaped(start)}${at && `, ${at}`}${end}](#reference-${escapeId(id)})`;
  }
  const textOf = (citation: Citation | null) =>
    citation && idsIn(citation).every((id) => works.has(id))
      ? citation.map((part) => (typeof part === "string" ? part : linkTo(part))).join("")
      : null;
  return replaceBrackets(markdown, (written) => textOf(readBrackets(written)) ?? written)
    .replace(/<Cite\s([^>]*)\/>/g, (_, attributes: string) => {
      const id = valueOf(attributes, "id");
      const at = valueOf(attributes, "at");
      const isInText = /\binText\b/.test(attributes);
      if (works.has(id)) return linkTo({ id, form: isInText ? "inText" : "whole", at });
      return textOf(readIds(id, isInText, at)) ?? "";
    })
    .replace(
      /<Term\s([^>]*)\/>/g,
      (_, attributes: string) => definitions.get(valueOf(attributes, "id"))?.term ?? "",
    )
    .replace(/<\/?(?:Term|Claim)\b[^>]*>/g, "");
}

/** Leaves code, formulas and links as they are. */
function replaceBrackets(markdown: string, replace: (written: string) => string): string {
  if (markdown.search(brackets) < 0) return markdown;
  const prose: [number, number][] = [];
  visit(parseMarkdown(markdown, "lesson"), (node) => {
    const { type, position } = node;
    if (type === "text" && position) prose.push([position.start.offset!, position.end.offset!]);
    return isVerbatim(node) ? SKIP : undefined;
  });
  return markdown.replace(brackets, (written, offset: number) =>
    prose.some(([from, to]) => from <= offset && offset + written.length <= to) ? replace(written) : written,
  );
}

const escaped = (text: string) => text.replace(/[\\[\]*_$<`{~]/g, "\\$&");

const valueOf = (attributes: string, name: string) =>
  new RegExp(`(?:^|\\s)${name}\\s*=\\s*(["'])([^]*?)\\1`).exec(attributes)?.[2] ?? "";
