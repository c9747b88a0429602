/** Writes citations in Pandoc's brackets, which a lesson resolves with the course's bibliography. */
import { escapeText } from "./markdown.ts";
import type { Span } from "./spans.ts";

export const citationAdvice =
  "this citation needs a bibliography. If the course has none, add yours as bibliography.bib.";

/** One work of a role, with optional text around its key: `{see}flp{p. 3}`. */
const work = /(?:\{([^{}]*)\})?([^\s,{}]+)(?:\{([^{}]*)\})?/g;

/** Turns the content of {cite}`flp,dls` into `[@flp; @dls]`. */
export function citationOfRole(content: string, { before, after }: Span): string {
  const works = [...content.matchAll(work)].map(([, prefix = "", key, suffix]) =>
    `${prefix} @${key}${suffix ? `, ${suffix}` : ""}`.trim(),
  );
  const opening = /[A-Za-z\d]/.test(before.slice(-1)) ? " [" : "["; // brackets directly after a word never cite
  const closing = /^[(:]/.test(after) ? "\\]" : "]"; // Markdown would read a link, or the definition of one
  return opening + escapeText(works.join("; ")) + closing;
}
