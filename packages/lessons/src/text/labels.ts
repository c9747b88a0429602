/** Formulas and code in texts that are not Markdown: captions, titles and labels. */
import { escapeHtml, labelParts, type LabelPart } from "@lightcone/base";
import katex, { type KatexOptions } from "katex";
import { formulaAsText } from "./formulas.ts";

export type Label = {
  /** Plain text, for accessible names, menus and the search. */
  readonly text: string;
  /** Missing if the label has neither a formula nor code. */
  readonly html?: string;
  /** The formulas that KaTeX cannot typeset. They stay as they were written. */
  readonly mistakes: readonly { readonly offset: number; readonly reason: string }[];
};

export function readLabel(written: string, options: KatexOptions = {}): Label {
  const mistakes: Label["mistakes"][number][] = [];
  const parts = labelParts(written).map((part, place, all) => {
    try {
      return shown(part, options);
    } catch (error) {
      const { message, rawMessage = message } = error as Error & { rawMessage?: string };
      mistakes.push({ offset: part.offset, reason: rawMessage });
      return { text: written.slice(part.offset, all[place + 1]?.offset) };
    }
  });
  const text = parts.map((part) => part.text).join("");
  if (parts.every(({ html }) => html === undefined)) return { text, mistakes };
  return { text, html: parts.map((part) => part.html ?? escapeHtml(part.text)).join(""), mistakes };
}

function shown({ kind, value }: LabelPart, options: KatexOptions): { text: string; html?: string } {
  if (kind === "text") return { text: value };
  if (kind === "code") return { text: value, html: `<code translate="no">${escapeHtml(value)}</code>` };
  return { html: katex.renderToString(value, { ...options, strict: false }), text: formulaAsText(value) };
}
