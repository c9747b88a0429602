import { slidePrefix } from "../../ui/presenting.ts";

/** `#slide=ID`, or `#slide=ID/2` for the second part of a slide. */
export const addressOf = (id: string, part: number): string =>
  `${slidePrefix}${encodeURIComponent(id)}${part > 0 ? `/${part + 1}` : ""}`;

/** The slide that an address names by its id or its number, and its part, both from 0. Null if there is none. */
export function slideAt(hash: string, ids: readonly string[]): { index: number; part: number } | null {
  const [name = "", part = ""] = (new URLSearchParams(hash.slice(1)).get("slide") ?? "").split("/");
  const index = ids.includes(name) ? ids.indexOf(name) : Number(name) - 1;
  return ids[index] === undefined ? null : { index, part: /^[1-9]\d*$/.test(part) ? Number(part) - 1 : 0 };
}
