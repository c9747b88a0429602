import { slidePrefix } from "../../ui/presenting.ts";
import type { Slide } from "./outline.ts";

/** `#slide=ID`, or `#slide=ID/2` for the second part of a slide. */
export const addressOf = (id: string, part: number): string =>
  `${slidePrefix}${encodeURIComponent(id)}${part > 0 ? `/${part + 1}` : ""}`;

const piecesOf = (hash: string) => (new URLSearchParams(hash.slice(1)).get("slide") ?? "").split("/");

/** The slide that an address names by its id or its number, and its part, both from 0. Null if there is none. */
export function slideAt(hash: string, ids: readonly string[]): { index: number; part: number } | null {
  const [name = "", part = ""] = piecesOf(hash);
  const index = ids.includes(name) ? ids.indexOf(name) : Number(name) - 1;
  return ids[index] === undefined ? null : { index, part: /^[1-9]\d*$/.test(part) ? Number(part) - 1 : 0 };
}

/**
 * The slide for an address from an earlier text of the lesson. The address begins with an anchor, which the page still has in some
 * place, so this is the slide with that place, or else the next one. Null if the page has no such anchor.
 */
export function formerSlideAt(hash: string, slides: readonly Slide[]): { index: number; part: 0 } | null {
  const [name = ""] = piecesOf(hash);
  const id = name.replace(/(?:\.(?:code|answer))?(?:\.\d+)?$/, "");
  // The title of the slide is a copy of a heading, with the same anchors.
  const anchor = document.querySelector(id === "start" ? ".prose" : `.prose [id="${CSS.escape(id)}"]`);
  if (anchor === null) return null;
  const around = slides.findIndex(({ blocks }) => blocks.some((block) => block.contains(anchor)));
  const next = slides.findIndex(
    ({ blocks }) => anchor.compareDocumentPosition(blocks[0]!) & Node.DOCUMENT_POSITION_FOLLOWING,
  );
  return { index: [around, next].find((index) => index >= 0) ?? slides.length - 1, part: 0 };
}
