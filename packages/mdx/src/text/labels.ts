/** Formulas and code in texts that are not Markdown: captions, titles and labels. */
import { escapeHtml, labelParts, type LabelPart } from "@lightcone/base";
import katex, { type KatexOptions } from "katex";
import { formulaAsText } from "./formulas.ts";
import { forKatex } from "./tex.ts";

export type Label = {
  /** Plain text, for accessible names, menus and the search. */
  readonly text: string;
  /** The same in pieces. */
  readonly parts: readonly Shown[];
  /** Missing if the label is shown as it was written. */
  readonly html?: string;
  /** The formulas that KaTeX cannot typeset. They stay as they were written. */
  readonly mistakes: readonly { readonly offset: number; readonly reason: string }[];
};

type Shown = { readonly kind: LabelPart["kind"]; readonly text: string; readonly html: string };

/** `equations` are the labels of a lesson's numbered equations. */
export function readLabel(
  written: string,
  options: KatexOptions = {},
  equations: readonly string[] = [],
): Label {
  const mistakes: Label["mistakes"][number][] = [];
  const parts = labelParts(written).map(({ kind, value, offset }, place, all): Shown => {
    if (kind === "text") return asText(value);
    if (kind === "code")
      return { kind, text: value, html: `<code translate="no">${escapeHtml(value)}</code>` };
    try {
      const tex = forKatex(value, equations);
      const html = katex.renderToString(tex, { ...options, macros: { ...options.macros }, strict: false });
      return { kind, text: formulaAsText(tex, { ...options.macros }), html };
    } catch (error) {
      const { message, rawMessage = message } = error as Error & { rawMessage?: string };
      mistakes.push({ offset, reason: rawMessage });
      return asText(written.slice(offset, all[place + 1]?.offset));
    }
  });
  const text = parts.map((part) => part.text).join("");
  const isAsWritten = text === written && mistakes.length === 0;
  return { text, parts, mistakes, ...(!isAsWritten && { html: parts.map(({ html }) => html).join("") }) };
}

const asText = (text: string): Shown => ({ kind: "text", text, html: escapeHtml(text) });
