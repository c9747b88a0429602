/** Reads Pandoc's `[see @a, p. 3; @b]`, and lists of ids as in `<Cite id="a, b" />`. */
import type { CitationForm } from "./citation-text.ts";

export type Cited = { readonly id: string; readonly form: CitationForm; readonly at: string };

/** The works of a citation, with the text around them. */
export type Citation = readonly (string | Cited)[];

/** Brackets directly after a word are an index or a path, such as `node[@id]`. */
export const brackets = /(?<![A-Za-z\d\\])\[[^[\]@]{0,200}@[^[\]]{1,1000}\]/g;

const key = String.raw`[\p{L}\p{N}_]+(?:[-:.#$%&+?~/]+[\p{L}\p{N}_]+)*\+?`;
const item = new RegExp(String.raw`^([^@]*\s)?(-?)@(${key})(?:[,\s]\s*([^@]*))?$`, "u");

export const keysIn = (text: string): string[] => text.match(new RegExp(`(?<=@)${key}`, "gu")) ?? [];

/** Everything in a text that is cited in one of these forms, if a work has it as its id. */
export const possibleKeys = (text: string): string[] => [
  ...(text.match(brackets) ?? []).flatMap(keysIn),
  ...[...text.matchAll(/<Cite\b[^<>]*?\sid\s*=\s*(["'])(.*?)\1/g)]
    .map((found) => found[2]!)
    .filter((id) => id.includes(",")),
];

/** Null if the text in the brackets does not have the form of a citation. */
export function readBrackets(written: string): Citation | null {
  const items: Citation[] = [];
  for (const part of written
    .slice(1, -1)
    .replace(/\s*\n\s*/g, " ")
    .split(";")) {
    const [, before = "", minus, id, at = ""] = item.exec(part.trim()) ?? [];
    if (id === undefined) return null;
    items.push([before, { id, form: minus ? "year" : "bare", at }]);
  }
  return ["(", ...joined(items), ")"];
}

/** The place `at` belongs to the last work. */
export function readIds(ids: string, isInText: boolean, at: string): Citation {
  const items = ids
    .split(",")
    .map((id, place, all): Citation => [
      { id: id.trim(), form: isInText ? "inText" : "bare", at: place === all.length - 1 ? at : "" },
    ]);
  return isInText ? joined(items) : ["(", ...joined(items), ")"];
}

const joined = (items: readonly Citation[]): Citation =>
  items.flatMap((each, place) => (place === 0 ? each : ["; ", ...each])).filter((part) => part !== "");

/** Whether brackets were meant to cite, even if no work has their keys. `[thanks, @alice]` only mentions somebody. */
export const isLikeCitation = (written: string): boolean =>
  /^\[\s*(?:(?:see|also|cf\.|e\.g\.),?\s+)*-?@/i.test(written) ||
  keysIn(written).some((id) => /\d{2}|:/.test(id));

export const idsIn = (citation: Citation): string[] =>
  citation.flatMap((part) => (typeof part === "string" ? [] : part.id));
