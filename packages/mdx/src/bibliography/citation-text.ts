import type { Work } from "./bibliography.ts";

/** "(Gray 1978)", "Gray (1978)", and inside shared parentheses "Gray 1978" or "1978". */
export type CitationForm = "whole" | "inText" | "bare" | "year";

/** The text of a citation before and after its place in the work, such as ", section 3". */
export function citationParts({ by, when }: Pick<Work, "by" | "when">, form: CitationForm): [string, string] {
  if (form === "whole") return [`(${by} ${when}`, ")"];
  if (form === "inText") return [`${by} (${when}`, ")"];
  return [form === "bare" ? `${by} ${when}` : when, ""];
}
