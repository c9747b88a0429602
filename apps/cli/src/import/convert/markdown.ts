/** Writes the forms that GitHub shows. */
import { trimLines } from "./lines.ts";

const alerts = {
  TIP: ["tip", "hint", "success", "check", "done"],
  IMPORTANT: ["important"],
  WARNING: ["warning", "attention"],
  CAUTION: ["caution", "danger", "error", "failure", "fail", "bug", "missing"],
  NOTE: ["note", "info", "admonition", "callout", "notice"],
};

export const alertOf = (kind: string) =>
  Object.entries(alerts).find(([, kinds]) => kinds.includes(kind.toLowerCase()))?.[0];

type Box = {
  readonly kind: string;
  readonly title?: string | undefined;
  readonly fold?: "open" | "closed" | undefined;
};

/** An alert, or `<details>` if the box can be folded. The title and the body are converted already. */
export function box({ kind, title = "", fold }: Box, body: readonly string[]): string[] {
  const name = title.trim() || capitalize(kind);
  if (fold) return [...openDetails(name, fold), ...trimLines(body), "", "</details>", ""];
  const isQuote = /^(?:quote|cite|epigraph|pull-quote)$/i.test(kind);
  const isNamed = title.trim() !== "" || !(isQuote || alertOf(kind));
  const marker = isQuote ? [] : [`[!${alertOf(kind) ?? "NOTE"}]`];
  return ["", ...quote(trimLines([...marker, ...(isNamed ? [bold(name), ""] : []), ...trimLines(body)])), ""];
}

export function openDetails(title: string, fold: Box["fold"]): string[] {
  const summary = /[*_`$[<\\]/.test(title)
    ? ["<summary>", "", title.replace(/^(\d+)\./, "$1\\."), "", "</summary>"]
    : [`<summary>${title}</summary>`];
  return ["", fold === "open" ? "<details open>" : "<details>", ...summary, ""];
}

/** Only the first tab of a group is open, because the others often contain the answer. */
export const tab = (title: string, isFirst: boolean, body: readonly string[]) =>
  box({ kind: "tab", title, fold: isFirst ? "open" : "closed" }, body).slice(isFirst ? 0 : 1);

export function codeBlock(language: string, body: readonly string[], title?: string): string[] {
  const longest = body.reduce((most, line) => Math.max(most, /^\s*(`*)/.exec(line)![1]!.length), 2);
  const marker = "`".repeat(longest + 1);
  return [...(title ? ["", bold(escapeText(title)), ""] : []), marker + language, ...body, marker];
}

export const quote = (lines: readonly string[]) => lines.map((line) => (line === "" ? ">" : `> ${line}`));
export const bold = (text: string) => (text.includes("**") ? text : `**${text.trim()}**`);
export const capitalize = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);
export const escapeText = (text: string) => text.replace(/[\\`*_[\]<$|]/g, "\\$&");
export const escapeAttribute = (text: string) =>
  text.replace(/["<>|\n]/g, (mark) => `&#${mark.charCodeAt(0)};`);
export const anchor = (id: string) => `<a id="${escapeAttribute(id)}"></a>`;

/** The value of `name="value"` among the attributes of a tag, a fence or a box. */
export function attribute(attributes: string, name: string): string | undefined {
  const found = new RegExp(`(?<![\\w-])${name} *= *\\{?(?:"([^"]*)"|'([^']*)'|([^\\s,}>]+))`).exec(
    attributes,
  );
  return found?.[1] ?? found?.[2] ?? found?.[3];
}
