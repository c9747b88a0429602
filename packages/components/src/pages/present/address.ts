import { slidePrefix } from "../../ui/presenting.ts";
import type { Slide } from "./outline.ts";

/** `#slide=ID`, or `#slide=ID/2` for the second part of a slide. */
export const addressOf = (id: string, part: number): string =>
  `${slidePrefix}${encodeURIComponent(id)}${part > 0 ? `/${part + 1}` : ""}`;

const piecesOf = (hash: string) => (new URLSearchParams(hash.slice(1)).get("slide") ?? "").split("/");

/** A slide and its part, both from 0. */
type Place = { readonly index: number; readonly part: number };

/** Where an address leads, or null. A number counts in the order of the text, even if a scene has moved before its repair. */
export function placeAt(hash: string, slides: readonly Slide[]): Place | null {
  const inText = slides.toSorted((a, b) => a.placeInText - b.placeInText);
  const ids = inText.map(({ id }) => id);
  const headings = inText.map(({ id, opens }) => opens?.id ?? id);
  const proofs = inText.map(({ id, proofId }) => proofId ?? id);
  const place =
    slideAt(hash, ids) ?? slideAt(hash, headings) ?? slideAt(hash, proofs) ?? formerSlideAt(hash, inText);
  return place && { ...place, index: slides.indexOf(inText[place.index]!) };
}

/** The slide that an address names by its id or its number. Null if there is none. */
export function slideAt(hash: string, ids: readonly string[]): Place | null {
  const [name = "", part = ""] = piecesOf(hash);
  const index = ids.includes(name) ? ids.indexOf(name) : Number(name) - 1;
  return ids[index] === undefined ? null : { index, part: /^[1-9]\d*$/.test(part) ? Number(part) - 1 : 0 };
}

/**
 * The slide for an address from an earlier text of the lesson. The address begins with an anchor, which the page still has in some
 * place, so this is the slide with that place, or else the next one. Null if the page has no such anchor.
 */
function formerSlideAt(hash: string, slides: readonly Slide[]): Place | null {
  const [name = ""] = piecesOf(hash);
  const id = name.replace(/(?:\.(?:code|answer))?(?:\.\d+)?$/, "");
  // The title of the slide is a copy of a heading, with the same anchors.
  const anchor = document.querySelector(id === "start" ? ".prose" : `.prose [id="${CSS.escape(id)}"]`);
  if (anchor === null) return null;
  const around = slides.findIndex(({ blocks }) => blocks.some((block) => block.contains(anchor)));
  if (around >= 0) return { index: around, part: 0 };
  const next = slides.findIndex(
    ({ blocks }) => anchor.compareDocumentPosition(blocks[0]!) & Node.DOCUMENT_POSITION_FOLLOWING,
  );
  return { index: next >= 0 ? next : slides.length - 1, part: 0 };
}
